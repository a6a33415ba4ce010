package checkup

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/summary"
)

// InjectionRemedy says what to do if labelled pods get no agent in a namespace.
const InjectionRemedy = "Pass the manifest through kubectl fusebox inject, or use another namespace. Injection by label " +
	"needs the Helm chart and Kubernetes 1.36, and leaves out kube-system, the operator's namespace, all outside " +
	"watchNamespaces, and those with the label fusebox.dev/inject=false, which inject obeys too."

func one(severity, reason, message, remedy string) []summary.Problem {
	return []summary.Problem{{Reason: reason, Severity: severity, Message: message, Remedy: remedy}}
}

// clusterProblems are those of the installation, which the operator cannot report itself.
func (f Facts) clusterProblems() []summary.Problem {
	switch {
	case !f.asksForAgent() && len(f.Groups) == 0:
		return nil
	case f.Watched == No:
		return one(summary.Error, "NamespaceNotWatched",
			"The operator does not watch namespace "+f.Namespace+", so the labels have no effect there.",
			"Add the namespace to the chart's watchNamespaces, and create the workload again.")
	case f.OperatorReady == No:
		return one(summary.Error, "OperatorNotReady",
			"No replica of the operator is ready, so no group is created, no job restarts, and a status may be out of date.",
			"Run kubectl fusebox check to see what the cluster lacks.")
	case f.Injects == No:
		return one(summary.Error, "NamespaceWithoutInjection",
			"A labelled pod gets neither the agent nor fusebox-run in namespace "+f.Namespace+", as a dry run shows.",
			InjectionRemedy)
	default:
		return nil
	}
}

// operatorWarnings returns the operator's last word on why it has created no group.
func (f Facts) operatorWarnings() []summary.Problem {
	events := slices.DeleteFunc(slices.Clone(f.Events), func(e corev1.Event) bool {
		return e.ReportingController != "fusebox.dev/operator" || e.Reason != "GroupNotCreated" || !f.isAbout(e)
	})
	if len(events) == 0 {
		return nil
	}
	last := slices.MaxFunc(events, func(a, b corev1.Event) int { return lastSeen(a).Compare(lastSeen(b)) })
	return one(summary.Error, last.Reason, last.Message, "")
}

func lastSeen(e corev1.Event) time.Time {
	if e.Series != nil {
		return e.Series.LastObservedTime.Time
	}
	return e.EventTime.Time
}

// whyNoGroup explains a missing group that no error explains.
func (f Facts) whyNoGroup() []summary.Problem {
	const again = "Check again once its pods exist."
	switch {
	case f.isSuspended():
		return one(summary.Warning, "Suspended", "The workload is suspended, and a group is created only for pods.", again)
	case f.HasPods == NotKnown:
		return nil
	case f.HasPods == No && f.HasOwnGroup:
		return one(summary.Warning, "NoPods", "The workload has no pod, so its FailureGroup has no member.", again)
	case f.HasPods == No && (f.asksForGroup() || f.namespaceLabel(groupLabel) != ""):
		return one(summary.Warning, "NoPods", "The workload has no pod, and a group is created only for pods.",
			again+" kubectl describe shows what keeps them from being created.")
	case f.HasPods == Yes && !f.hasLivePod():
		return one(summary.Warning, "PodsEnded", "All pods of the workload have ended, and it has no group.", "")
	case f.asksForGroup() && !slices.ContainsFunc(f.Pods, func(pod corev1.Pod) bool { return pod.Labels[groupLabel] != "" }):
		return one(summary.Error, "PodsOlderThanLabels",
			"The pod template has Fusebox's labels, but the pods are older, and have neither labels nor agents.",
			"Delete the pods, so that their controller creates new ones.")
	case f.hasJustStarted():
		return one(summary.Warning, "GroupNotCreated", "The pods are new, and the operator has not created their group yet.",
			"Check again in a few seconds.")
	case f.asksForGroup():
		return one(summary.Error, "GroupNotCreated",
			"The labels ask for a group, but the operator has created none, and no event says why.",
			"Check that the operator runs and watches this namespace.")
	case f.namespaceLabel(groupLabel) != "":
		return one(summary.Warning, "NoGroup", "The namespace's label has given this workload no group.",
			"Label its pod template fusebox.dev/group. It then gets a group, or an event that says why not.")
	case f.Workload == nil && f.HasPods == No:
		return nil
	case f.asksForAgent() && (f.Kind == "StatefulSet" || f.Kind == "Deployment"):
		return one(summary.Warning, "NoGroup", "The workload's pods ask for an agent, but no FailureGroup selects them.",
			"Write a FailureGroup whose selector matches their labels.")
	default:
		return one(summary.Warning, "NoGroup", "No FailureGroup selects the workload's pods, and its pod template asks for none.",
			"Label the pod template of a job of two or more pods fusebox.dev/group=training and fusebox.dev/run=torchrun, "+
				"or write a FailureGroup.")
	}
}

// protectionWithoutGroup is unknown while a group may still come with the pods.
func (f Facts) protectionWithoutGroup(hasError bool) summary.Protection {
	if f.hasLivePod() && (hasError || !f.hasJustStarted()) {
		return summary.Protection{Faults: allFaults(unnoticed)}
	}
	return summary.Protection{Faults: allFaults(unknown)}
}

package checkup

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/summary"
)

const (
	groupLabel  = "fusebox.dev/group"
	injectLabel = "fusebox.dev/inject"
)

// creationTime is ample for the operator to create a group after the first pod.
const creationTime = 15 * time.Second

// Answer is a fact that the account may be unable to find out.
type Answer int

// The answers.
const (
	NotKnown Answer = iota
	Yes
	No
)

// AnswerOf is for a fact that was found out.
func AnswerOf(holds bool) Answer {
	if holds {
		return Yes
	}
	return No
}

// Facts are what the cluster has told about a workload.
type Facts struct {
	// Kind and Name are those of the workload, or of the group if it has none.
	Namespace, Kind, Name string
	Groups                []summary.Group
	// Workload and NamespaceObject are nil if they could not be read.
	Workload, NamespaceObject *unstructured.Unstructured
	// Templates and Findings are those of the workload's manifest.
	Templates []corev1.PodTemplateSpec
	Findings  []summary.Problem
	// Notes are sentences about the manifest that name no fault of it.
	Notes []string
	// HasOwnGroup says whether a hand-written group may select the pods of the templates.
	HasOwnGroup bool
	Pods        []corev1.Pod
	HasPods     Answer
	// Events are those on objects of the workload's name.
	Events []corev1.Event
	// Injects says whether a new labelled pod gets the agent in this namespace.
	Injects                Answer
	Watched, OperatorReady Answer
	// Unknown has a sentence for each thing that could not be read.
	Unknown []string
	Now     time.Time
}

// NeedsDryRun says whether the workload relies on admission for its agents, and no pod proves that it works.
func (f Facts) NeedsDryRun() bool {
	return f.asksForAgent() && !slices.ContainsFunc(f.podsAndTemplates(), hasAgent)
}

func (f Facts) podsAndTemplates() []corev1.PodTemplateSpec {
	all := slices.Clone(f.Templates)
	for _, pod := range f.Pods {
		all = append(all, corev1.PodTemplateSpec{ObjectMeta: pod.ObjectMeta, Spec: pod.Spec})
	}
	return all
}

func hasAgent(pod corev1.PodTemplateSpec) bool {
	return slices.ContainsFunc(slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers), func(c corev1.Container) bool {
		return c.Name == "fusebox-agent"
	})
}

func (f Facts) asksForGroup() bool {
	return slices.ContainsFunc(f.podsAndTemplates(), func(pod corev1.PodTemplateSpec) bool {
		return pod.Labels[groupLabel] != "" && pod.Labels[injectLabel] != "false"
	})
}

func (f Facts) asksForAgent() bool {
	byNamespace := f.namespaceLabel(groupLabel) != "" || f.namespaceLabel(injectLabel) == "true"
	return slices.ContainsFunc(f.podsAndTemplates(), func(pod corev1.PodTemplateSpec) bool {
		choice := pod.Labels[injectLabel]
		return choice != "false" && (byNamespace || choice == "true" || pod.Labels[groupLabel] != "")
	})
}

func (f Facts) namespaceLabel(key string) string {
	if f.NamespaceObject == nil {
		return ""
	}
	return f.NamespaceObject.GetLabels()[key]
}

func (f Facts) hasLivePod() bool {
	return slices.ContainsFunc(f.Pods, func(pod corev1.Pod) bool {
		return pod.Status.Phase != corev1.PodSucceeded && pod.Status.Phase != corev1.PodFailed
	})
}

// hasJustStarted says whether the labelled pods are too young to have their group.
func (f Facts) hasJustStarted() bool {
	return len(f.Pods) > 0 && !slices.ContainsFunc(f.Pods, func(pod corev1.Pod) bool {
		return pod.Labels[groupLabel] == "" || f.Now.Sub(pod.CreationTimestamp.Time).Abs() > creationTime
	})
}

func (f Facts) isSuspended() bool {
	if f.Workload == nil {
		return false
	}
	suspended, _, _ := unstructured.NestedBool(f.Workload.Object, "spec", "suspend")
	underKubeflow, _, _ := unstructured.NestedBool(f.Workload.Object, "spec", "runPolicy", "suspend")
	return suspended || underKubeflow
}

// isAbout leaves out the events of an earlier run of the same name. A TrainJob gets those of its JobSet.
func (f Facts) isAbout(event corev1.Event) bool {
	subject := event.InvolvedObject
	if f.Workload == nil || subject.UID == "" {
		return subject.Kind == f.Kind || subject.Kind == "TrainJob"
	}
	return subject.UID == f.Workload.GetUID() ||
		slices.ContainsFunc(f.Workload.GetOwnerReferences(), func(owner metav1.OwnerReference) bool {
			return owner.UID == subject.UID
		})
}

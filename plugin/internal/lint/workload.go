package lint

import (
	"slices"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// checkWorkload judges the templates together. A pod with an owner is left to that owner's check.
func (l *linter) checkWorkload() {
	if inject.LacksTemplate(l.object) {
		l.add(nil, Error, Unreadable, "The "+l.kind()+" is not checked, because it has no pod template with spec.containers.",
			"Check its indentation. If it is a patch, check the patched manifest.")
	}
	var members []*inject.Preview
	for i, pod := range l.pods {
		if pod.HasAgent && pod.Profile != "" && len(pod.OwnerReferences) == 0 {
			members = append(members, &l.pods[i])
		}
	}
	if len(members) == 0 || slices.ContainsFunc(members, l.hasOwnGroup) {
		return
	}
	l.checkProfile(members[0])
	if !l.checkShape(members[0]) {
		return
	}
	l.checkOtherTemplates(members)
	l.checkOrder(members)
	for _, pod := range members {
		l.checkPolicy(pod)
		if l.asksForReplacements(pod) {
			l.checkReplacement(pod)
		}
	}
}

// checkShape returns whether the other rules for a group apply. A namespace's label passes over what cannot be a group,
// and a profile that is not known may have groupBy keys.
func (l *linter) checkShape(pod *inject.Preview) bool {
	shape, size := inject.ShapeOf(l.object)
	if size.Exists() {
		l.add(nil, Warning, Unreadable, "The number of pods is not checked: "+size.Why+".", remedyOf(size))
	}
	own := l.ownProfile(pod.Profile)
	isPlain := own == nil && l.builtIn(pod) != "" || own != nil && len(field[[]any](own, "spec", "groupBy")) == 0
	switch {
	case shape == inject.Together:
		return true
	case !inject.IsWorkload(l.object):
		l.skip("whether the pods get a group, because that depends on what the controller of a " + l.kind() + " creates")
	case !isPlain || !has(pod.Labels, groupLabel):
	case shape == inject.WatchedOnly:
		if pod.Supervised != nil && pod.ByLabel {
			l.add(nil, Error, CommandNotWrapped, "Fusebox only watches the pods of a "+l.kind()+", and restarts no command.",
				"Remove the label "+runLabel+".")
		} else if l.asksForReplacements(pod) {
			l.add(nil, Warning, PodsNotReplaceable, "Fusebox only watches the pods of a "+l.kind()+", and replaces none.",
				"Set "+groupLabel+" to training.")
		}
	case shape == inject.OnePod:
		l.add(nil, Error, GroupNotCreated, "No group is created, because a group needs two pods or more, and this workload has one.",
			"Raise the number of pods, or remove Fusebox's labels.")
	case shape == inject.NotTogether && l.kind() != "Job" && l.kind() != "CronJob":
		l.add(nil, Error, PodsLeftOut, "Some labelled pods are left out of the group, because they do not all run together.",
			"Keep Fusebox's labels only on roles with the same dependsOn, whose completions equal their parallelism.")
	case shape == inject.NotTogether:
		l.add(nil, Error, GroupNotCreated, "No group is created, because the Job has more completions than parallelism.",
			"Make both equal, or remove Fusebox's labels.")
	default:
		l.add(nil, Error, GroupNotCreated, "The profile "+pod.Profile+" creates no group for a "+l.kind()+".",
			"Run the pods as a Job, StatefulSet or LeaderWorkerSet, or use a FailureGroupProfile with groupBy.")
	}
	return false
}

// checkOtherTemplates finds a template that lacks a label of the others. A JobSet may leave a role out.
func (l *linter) checkOtherTemplates(members []*inject.Preview) {
	needsAll := l.kind() == "PyTorchJob" || l.kind() == "LeaderWorkerSet"
	mode := ""
	for _, pod := range members {
		if pod.ByLabel {
			mode = pod.Labels[runLabel]
		}
	}
	for i, pod := range l.pods {
		switch isExplained := slices.ContainsFunc(l.findings, func(f Finding) bool { return f.Template == pod.Path && f.Severity == Error }); {
		case isExplained:
		case needsAll && !pod.HasAgent:
			labels := groupLabel + ": " + members[0].Profile
			if mode != "" {
				labels += " and " + runLabel + ": " + mode
			}
			if pod.Labels[injectLabel] == "false" {
				labels += ", and remove " + injectLabel
			}
			l.add(&l.pods[i], Error, AgentMissing, "These pods get no agent, but the group needs all pods of a "+l.kind()+".",
				"Label the pod template "+labels+".")
		case mode != "" && pod.HasAgent && pod.Supervised == nil && !has(pod.Labels, runLabel) && (needsAll || has(pod.Labels, groupLabel)):
			l.add(&l.pods[i], Warning, PartlyWrapped, "This command is not wrapped, so it does not restart with the others.",
				"Label the pod template "+runLabel+": "+mode+".")
		}
	}
}

// checkOrder finds pods that are created only when another is ready, while that one waits for its group.
func (l *linter) checkOrder(members []*inject.Preview) {
	first, why, remedy := members[0], "", ""
	switch spec := field[manifest.Object](l.object, "spec"); {
	case l.kind() == "StatefulSet" && spec["podManagementPolicy"] != "Parallel":
		why = "a pod is created only when the one before it is ready"
		remedy = "Set spec.podManagementPolicy to Parallel. An existing StatefulSet must be created again for that."
	case l.kind() == "LeaderWorkerSet" && spec["startupPolicy"] == "LeaderReady":
		why, remedy = "workers are created only when the leader is ready", "Set spec.startupPolicy to LeaderCreated."
	case l.kind() == "PyTorchJob" && first.Role == "Master":
		why, remedy = "the workers wait until the master is ready", "Remove the master's readinessProbe and startupProbe."
		if l.builtIn(first) == "serving" {
			remedy = "Set " + groupLabel + " to training."
		}
	default:
		return
	}
	wrapped := first.Supervised
	if first.Labels[groupLabel] == "serving" {
		l.add(nil, Error, ReadinessNotApplied, "The pods stay ready while their group is broken. Waiting for it would deadlock, because "+
			why+".", remedy)
	} else if first.ByLabel && (wrapped.ReadinessProbe != nil || wrapped.StartupProbe != nil) {
		l.add(first, Error, SteppedAside, "The commands run without restarts. The probe of container "+wrapped.Name+
			" cannot pass before all pods are there, but "+why+".", remedy)
	}
}

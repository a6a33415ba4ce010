package lint

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// With the default, a workload of one pod or none is fine, as in staging or under an autoscaler.
const defaultMinMembers = 2

// sizeFields has the kinds whose spec says how many pods run at once.
var sizeFields = map[string]string{
	"StatefulSet": "replicas", "Deployment": "replicas", "ReplicaSet": "replicas", "Job": "parallelism",
}

// Group judges a hand-written group as if the workload were the only one. It finds nothing if the group neither selects
// the workload's pods, nor seems to be meant for them.
func Group(group, workload manifest.Object, around Surroundings) []Finding {
	if !isOwnGroup(group) {
		return nil
	}
	l, beside := &linter{object: group, Surroundings: around}, run(workload, around)
	l.checkOwnGroup([]*linter{beside})
	if !beside.mayBeIn(group) && !l.found(SelectorMismatch) {
		return nil
	}
	return l.findings
}

// HasOwnGroup says whether a hand-written group among the neighbours may select the workload's pods.
func HasOwnGroup(workload manifest.Object, around Surroundings) bool {
	return run(workload, around).isInOwnGroup()
}

func isOwnGroup(object manifest.Object) bool {
	return object["kind"] == "FailureGroup" && field[string](object, "metadata", "labels", "fusebox.dev/profile") == ""
}

func (l *linter) isInOwnGroup() bool {
	return slices.ContainsFunc(l.Neighbours, func(each manifest.Object) bool { return isOwnGroup(each) && l.mayBeIn(each) })
}

// mayBeIn counts a template that cannot be read as selected, because its labels are not known.
func (l *linter) mayBeIn(group manifest.Object) bool {
	return slices.ContainsFunc(l.pods, func(pod inject.Preview) bool {
		return pod.Unreadable.Exists() || l.maySelect(selectorOf(group), &pod)
	})
}

// checkOwnGroup judges a hand-written group against the workloads of its namespace.
func (l *linter) checkOwnGroup(workloads []*linter) {
	if !isOwnGroup(l.object) || l.found(InvalidObject) {
		return
	}
	l.checkMode()
	selected := slices.DeleteFunc(slices.Clone(workloads), func(each *linter) bool { return !each.mayBeIn(l.object) })
	if len(selected) == 0 {
		l.checkSelector(workloads)
		return
	}
	l.checkMinMembers(selected)
	l.checkJobAmongServers(selected)
	l.checkPortOfCheck(selected)
	remediation := field[manifest.Object](l.object, "spec", "remediation")
	if remediation["mode"] == "Enforce" && remediation["podAction"] != "None" &&
		remediation["actOnPeersOnly"] != true && remediation["replace"] != true {
		l.skip("whether a frozen pod turns unready; if not, podAction repairs it only with actOnPeersOnly")
	}
}

// checkMode passes over podAction Restart beside a mode, because the API server writes both as defaults.
func (l *linter) checkMode() {
	remediation := field[manifest.Object](l.object, "spec", "remediation")
	mode := field[string](remediation, "mode")
	var asked []string
	for _, key := range []string{"podAction", "nodeAction"} {
		if action := field[string](remediation, key); action != "" && action != "None" && (action != "Restart" || mode == "") {
			asked = append(asked, key+" "+action)
		}
	}
	for _, key := range []string{"actOnPeersOnly", "forceDelete", "replace"} {
		if field[bool](remediation, key) {
			asked = append(asked, key)
		}
	}
	if fate := field[string](l.object, "spec", "fate"); fate == "RestartContainers" || fate == "RestartPods" {
		asked = append(asked, "fate "+fate)
	}
	if len(asked) > 0 && (mode == "" || mode == "Observe") {
		l.add(nil, Error, RepairNotApplied, "The spec asks for "+strings.Join(asked, " and ")+
			", which will not happen. The mode is Observe, the default, so pods and nodes are left alone.",
			"Set remediation.mode to Enforce, or to DryRun to have the repairs only reported.")
	}
}

// checkSelector names a workload that lacks a group, and that the group is probably meant for. Without one, the
// group's workload may be elsewhere.
func (l *linter) checkSelector(workloads []*linter) {
	var meant *linter
	var template inject.Preview
	best := 0
	for _, workload := range workloads {
		for _, pod := range workload.pods {
			if signs := l.signsFor(workload, pod); signs > best && pod.Profile == "" && !workload.isInOwnGroup() {
				meant, template, best = workload, pod, signs
			}
		}
	}
	if meant == nil {
		return
	}
	severity, labelled := Warning, "no labels"
	if best > 1 {
		severity = Error
	}
	if len(template.Labels) > 0 {
		labelled = "the labels " + labels.Set(template.Labels).String()
	}
	l.add(nil, severity, SelectorMismatch,
		fmt.Sprintf("The selector %s of FailureGroup %s matches no pod of %s, whose template has %s.",
			selectorOf(l.object), nameOf(l.object), inject.Name(meant.object), labelled),
		"Make the selector match these labels. A selector cannot be changed, so delete an existing FailureGroup first.")
}

// signsFor weighs the signs that the group is meant for the pods. A namespace's label gives an agent to any pod.
func (l *linter) signsFor(workload *linter, pod inject.Preview) int {
	switch {
	case nameOf(workload.object) == nameOf(l.object):
		return 3
	case pod.Labels[injectLabel] == "true":
		return 2
	case pod.HasAgent:
		return 1
	default:
		return 0
	}
}

func (l *linter) checkMinMembers(selected []*linter) {
	needed := field[int64](l.object, "spec", "minMembers")
	if needed <= defaultMinMembers {
		return
	}
	var pods int64
	var names []string
	for _, workload := range selected {
		size, isStated := field[any](workload.object, "spec", sizeFields[workload.kind()]).(int64)
		if !isStated {
			return
		}
		pods, names = pods+size, append(names, inject.Name(workload.object))
	}
	if pods < needed {
		l.add(nil, Error, MinMembersTooHigh,
			fmt.Sprintf("FailureGroup %s cannot form, because its minMembers is %d, and the number of pods in %s is %d.",
				nameOf(l.object), needed, strings.Join(names, " and "), pods),
			fmt.Sprintf("Lower minMembers to %d, or raise the number of pods.", max(pods, defaultMinMembers)))
	}
}

// checkAgentForOwnGroup is for a template whose pods get no agent.
func (l *linter) checkAgentForOwnGroup(pod *inject.Preview) {
	i := slices.IndexFunc(l.Neighbours, func(each manifest.Object) bool {
		return isOwnGroup(each) && selectorOf(each).Matches(labels.Set(pod.Labels))
	})
	if i < 0 {
		return
	}
	severity, condition := Error, ""
	if l.Namespace == nil && pod.Labels[injectLabel] != "false" {
		severity, condition = Warning, ", unless their namespace has the label "+injectLabel
	}
	l.add(pod, severity, AgentMissing,
		"FailureGroup "+nameOf(l.Neighbours[i])+" selects these pods, but they get no agent"+condition+".",
		"Label the pod template "+injectLabel+`: "true". If these pods are no members, narrow the selector instead.`)
}

package lint

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/selection"

	"fusebox.dev/plugin/internal/definition"
	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

var (
	// controllerLabel matches the keys that a pod can have although its template has not.
	controllerLabel = regexp.MustCompile(`^(job-name|controller-uid|controller-revision-hash|pod-template-hash)$|` +
		`^((batch|apps|statefulset)\.kubernetes\.io|.*k8s\.io|.*kubeflow\.org|volcano\.sh|ray\.io)/`)
	// nameLabel matches those of them whose value begins with the workload's name.
	nameLabel = regexp.MustCompile(`(^|/)(job-|jobset-|pod-)?name$`)
)

func (l *linter) checkDefinition() {
	for _, fault := range definition.Faults(l.object) {
		l.add(nil, Error, InvalidObject, "The API server refuses this "+l.kind()+": "+fault+".",
			"Correct it before you apply the workload. kubectl explain "+strings.ToLower(l.kind())+".spec describes the fields.")
	}
}

func (l *linter) checkProfile(pod *inject.Preview) {
	own := l.ownProfile(pod.Profile)
	detection := field[manifest.Object](own, "spec", "detection")
	switch {
	case own == nil && l.builtIn(pod) == "":
		l.skip("what the profile " + pod.Profile + " asks for, because it is not among the files")
	case !pod.ByLabel || field[string](own, "spec", "fate") == "None":
	case has(detection, "suspicionTimeoutMilliseconds") || has(detection, "unresponsiveTimeoutMilliseconds") || has(detection, "detector"):
		l.skip("whether the timeouts of the profile " + pod.Profile + " suit the workload")
	}
}

func (l *linter) asksForReplacements(pod *inject.Preview) bool {
	if replace, isSet := field[any](l.ownProfile(pod.Profile), "spec", "remediation", "replace").(bool); isSet {
		return replace
	}
	return l.builtIn(pod) == "unattended"
}

// hasOwnGroup says whether a hand-written group may select the pods, and so take the place of a created one.
func (l *linter) hasOwnGroup(pod *inject.Preview) bool {
	for _, each := range l.Neighbours {
		if isOwnGroup(each) && l.maySelect(selectorOf(each), pod) {
			l.skip("size, start order and retry policy, because the FailureGroup " + nameOf(each) + " may select these pods")
			return true
		}
	}
	return false
}

// selectorOf selects nothing for a group whose selector is empty or invalid.
func selectorOf(group manifest.Object) labels.Selector {
	var typed metav1.LabelSelector
	if runtime.DefaultUnstructuredConverter.FromUnstructured(field[manifest.Object](group, "spec", "selector"), &typed) != nil {
		return labels.Nothing()
	}
	selector, err := metav1.LabelSelectorAsSelector(&typed)
	if err != nil || selector.Empty() {
		return labels.Nothing()
	}
	return selector
}

func (l *linter) maySelect(selector labels.Selector, pod *inject.Preview) bool {
	terms, selects := selector.Requirements()
	return selects && !slices.ContainsFunc(terms, func(term labels.Requirement) bool { return !l.mayMeet(term, pod) })
}

func (l *linter) mayMeet(term labels.Requirement, pod *inject.Preview) bool {
	if has(pod.Labels, term.Key()) || !controllerLabel.MatchString(term.Key()) {
		return term.Matches(labels.Set(pod.Labels))
	}
	name := field[string](l.object, "metadata", "name")
	listsNames := nameLabel.MatchString(term.Key()) && (term.Operator() == selection.Equals || term.Operator() == selection.In)
	if !listsNames || name == "" || strings.HasSuffix(l.kind(), "TrainingRuntime") {
		return true
	}
	return slices.ContainsFunc(term.ValuesUnsorted(), func(value string) bool {
		return value == name || l.kind() != "Job" && strings.HasPrefix(value, name+"-")
	})
}

// Package lint finds what keeps Fusebox from protecting a workload, as far as its manifest shows that. It is pure.
//
// The package inject says what the labels do to a pod. Whatever needs a cluster is left to the operator.
package lint

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// Surroundings are the facts that an object does not hold itself.
type Surroundings struct {
	// Settings must not be nil. Without a cluster, they are inject.Defaults.
	Settings *inject.Settings
	// Namespace is the object's Namespace, or nil if that is not known.
	Namespace manifest.Object
	// Neighbours are the known FailureGroupProfiles, FailureGroups, Services, NetworkPolicies and
	// HorizontalPodAutoscalers of that namespace. Other kinds are ignored.
	Neighbours []manifest.Object
}

// Object returns the findings for an object from a file or a cluster, with the errors first. It changes nothing.
func Object(object manifest.Object, around Surroundings) []Finding {
	return run(object, around).findings
}

func run(object manifest.Object, around Surroundings) *linter {
	l := &linter{object: object, Surroundings: around}
	l.pods = inject.Previews(l.withCommandOfTrainJob(), around.Settings, around.Namespace)
	l.checkDefinition()
	l.checkLabels()
	for i := range l.pods {
		l.checkPod(&l.pods[i])
		l.checkNetwork(&l.pods[i])
		l.checkAutoscalers(&l.pods[i])
	}
	if !slices.ContainsFunc(l.pods, func(pod inject.Preview) bool { return pod.Unreadable.Exists() }) {
		l.checkWorkload()
		l.checkServices()
	}
	slices.SortStableFunc(l.findings, func(a, b Finding) int { return cmp.Compare(a.Severity, b.Severity) })
	return l
}

type linter struct {
	Surroundings
	object     manifest.Object
	pods       []inject.Preview
	findings   []Finding
	notChecked []string
}

func (l *linter) kind() string { return field[string](l.object, "kind") }

func (l *linter) found(reasons ...Reason) bool {
	return slices.ContainsFunc(l.findings, func(f Finding) bool { return slices.Contains(reasons, f.Reason) })
}

// ownProfile returns the FailureGroupProfile of that name, or nil.
func (l *linter) ownProfile(name string) manifest.Object {
	for _, each := range l.Neighbours {
		if each["kind"] == "FailureGroupProfile" && field[string](each, "metadata", "name") == name {
			return each
		}
	}
	return nil
}

// builtIn returns the built-in profile that the pod's profile is or extends, or is empty.
func (l *linter) builtIn(pod *inject.Preview) string {
	if own := l.ownProfile(pod.Profile); own != nil {
		return field[string](own, "spec", "extends")
	}
	if slices.Contains(builtInProfiles, pod.Profile) {
		return pod.Profile
	}
	return ""
}

// field returns the value at the path, or the zero value if there is none of that type.
func field[T any](parent manifest.Object, path ...string) T {
	value, _, _ := unstructured.NestedFieldNoCopy(parent, path...)
	typed, _ := value.(T)
	return typed
}

// mappings returns the mappings in the list at the path.
func mappings(parent manifest.Object, path ...string) (found []manifest.Object) {
	for _, item := range field[[]any](parent, path...) {
		if mapping, ok := item.(manifest.Object); ok {
			found = append(found, mapping)
		}
	}
	return found
}

func has[V any](values map[string]V, key string) bool {
	_, found := values[key]
	return found
}

package inject

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"fusebox.dev/plugin/internal/manifest"
)

// readKinds are all kinds that the commands read, each with its API group.
var readKinds = append(slices.Sorted(maps.Keys(kinds)),
	"List", "Namespace", "TrainJob.trainer.kubeflow.org", "FailureGroup.fusebox.dev", "FailureGroupProfile.fusebox.dev")

// MistypedKind says why an object that is meant to be a workload, or to count for one, would not be recognised.
func MistypedKind(candidate manifest.Object) Obstacle {
	version, name := field[string](candidate, "apiVersion"), field[string](candidate, "kind")
	given := schema.FromAPIVersionAndKind(version, name).GroupKind()
	if slices.Contains(readKinds, given.String()) {
		return Obstacle{}
	}
	why := fmt.Sprintf("apiVersion %q has no kind %q", version, name)
	// The group of a custom resource has a point. Such a resource may have any name, also Job.
	isBuiltIn := !strings.Contains(given.Group, ".")
	for _, each := range readKinds {
		meant := schema.ParseGroupKind(each)
		sameGroup := strings.EqualFold(given.Group, meant.Group) || isBuiltIn && !strings.Contains(meant.Group, ".")
		if sameGroup && strings.EqualFold(strings.TrimSpace(name), meant.Kind) {
			return Obstacle{why, fmt.Sprintf("write the kind %s and the apiVersion %s", meant.Kind, versionOf(meant.Group))}
		}
	}
	if given.Group == "fusebox.dev" || isBuiltIn && len(findTemplates(candidate)) > 0 {
		return Obstacle{why, "correct the kind or the apiVersion"}
	}
	return Obstacle{}
}

func versionOf(group string) string {
	if strings.Contains(group, ".") {
		return "of " + group
	}
	return strings.TrimPrefix(group+"/v1", "/")
}

package lint

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
)

// The controllers of these kinds give a pod no rank, so its manifest shows whether it has one.
var kindsWithoutRanks = []string{"Job", "CronJob", "JobSet", "StatefulSet", "LeaderWorkerSet"}

// whyWaitsForOperator returns why a wrapped command does not start while the operator is down, and what to do about it.
// It is empty if the command starts, or if the manifest does not show that. Such a wait is no fault of the manifest.
func (l *linter) whyWaitsForOperator(pod *inject.Preview) string {
	if !pod.HasAgent || pod.Supervised == nil || !pod.ByLabel {
		return ""
	}
	if !slices.Contains(builtInProfiles, pod.Labels[groupLabel]) {
		return "its pod's label " + groupLabel + " names no built-in profile."
	}
	options, err := optionsOf(pod)
	isVolcano := strings.HasPrefix(field[string](l.object, "apiVersion"), "batch.volcano.sh/")
	if err != nil || isVolcano || !slices.Contains(kindsWithoutRanks, l.kind()) || len(pod.Supervised.EnvFrom) > 0 {
		return ""
	}
	// Only the presence of a variable counts, so its name stands in for its value.
	stated := options.StatesRanks(func(name string) string {
		if slices.ContainsFunc(pod.Supervised.Env, func(e corev1.EnvVar) bool { return e.Name == name }) {
			return name
		}
		return ""
	})
	if stated {
		return ""
	}
	return "only Fusebox knows its rank. To change that, state the rank and the master's address in the manifest."
}

package lint

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

// The controllers of these kinds give a pod no rank, so its manifest shows whether it has one.
var kindsWithoutRanks = []string{"Job", "CronJob", "JobSet", "StatefulSet", "LeaderWorkerSet"}

// OutageNote returns the sentence about a command that waits for the operator for that reason.
func OutageNote(command, why string) string {
	return "While the operator is down, " + command + " does not start, because " + why
}

// OutageNotes returns one OutageNote for each reason for which wrapped commands of the object wait for the operator.
func OutageNotes(object manifest.Object, around Surroundings) (notes []string) {
	l := run(object, around)
	for i := range l.pods {
		why := l.whyWaitsForOperator(&l.pods[i])
		if note := OutageNote("a new pod's command", why); why != "" && !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return notes
}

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

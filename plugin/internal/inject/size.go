package inject

import (
	"fmt"
	"slices"
	"strings"

	"fusebox.dev/plugin/internal/manifest"
)

const (
	onePod      = "a group needs two pods or more"
	notTogether = "its pods do not all run together"
)

// obstacle says why the operator would not put all pods of the workload into one group, or is empty.
func obstacle(workload object, kind kind) string {
	reason := map[int64]string{1: onePod, staged: notTogether}[countPods(workload, kind, false)]
	if size := unreadableSize(workload, kind); reason != "" && size.Exists() {
		return size.String()
	}
	return reason
}

// unreadableSize names the first number of pods that is not a number. Such a field counts as if it were absent.
func unreadableSize(workload object, kind kind) (first Obstacle) {
	keys := []string{"parallelism", "completions", "replicas"}
	if kind.replicated {
		keys = []string{"size"}
	}
	manifest.Walk(object{"spec": workload["spec"]}, func(path string, value object) bool {
		for _, key := range keys {
			if _, isNumber := value[key].(int64); !isNumber && value[key] != nil && !first.Exists() {
				first = unreadable(manifest.Below(path, key), value[key], wholeNumber)
			}
		}
		return slices.Contains(groupedOwners, kind.owner) && !has(value, "containers") && !strings.HasSuffix(path, "metadata")
	})
	return first
}

// countPods returns the size of the workload's group, or 0 if it is not known. With onlyLabelled, the roles of a
// JobSet count only if they have a label.
func countPods(workload object, kind kind, onlyLabelled bool) int64 {
	spec, pods := field[object](workload, "spec"), int64(0)
	switch {
	case workload["kind"] == "JobSet":
		pods = podsOfJobSet(spec, onlyLabelled)
	case kind.jobSet:
		// Only a TrainJob gives its runtime a size.
		pods = min(0, podsOfJobSet(field[object](spec, "template", "spec"), onlyLabelled))
	case kind.owner == "Job" && workload["kind"] == "CronJob":
		pods = podsOfJob(field[object](spec, "jobTemplate", "spec"))
	case kind.owner == "Job":
		pods = podsOfJob(spec)
	case workload["kind"] == "LeaderWorkerSet":
		pods = count(field[object](spec, "leaderWorkerTemplate"), "size", 1)
	case kind.owner == "StatefulSet":
		pods = count(spec, "replicas", 1)
	case kind.owner == "PyTorchJob":
		for role := range field[object](spec, "pytorchReplicaSpecs") {
			pods += count(field[object](spec, "pytorchReplicaSpecs", role), "replicas", 1)
		}
	}
	return pods
}

// staged stands for the number of pods that do not all run at the same time.
const staged = -1

func count(parent object, key string, otherwise int64) int64 {
	if number, ok := parent[key].(int64); ok {
		return number
	}
	return otherwise
}

func podsOfJob(spec object) int64 {
	parallelism := count(spec, "parallelism", 1)
	if completions := count(spec, "completions", parallelism); completions <= parallelism {
		return completions
	}
	return staged
}

func podsOfJobSet(spec object, onlyLabelled bool) int64 {
	inOrder := field[string](spec, "startupPolicy", "startupPolicyOrder") == "InOrder"
	var total int64
	var firstNeeds []string
	for _, item := range field[[]any](spec, "replicatedJobs") {
		role, _ := item.(object)
		job := field[object](role, "template", "spec")
		labels := field[object](job, "template", "metadata", "labels")
		if isInitializer(field[string](role, "name")) || labels[injectLabel] == "false" ||
			onlyLabelled && !has(labels, groupLabel) && !has(labels, runLabel) {
			continue
		}
		if total == 0 {
			firstNeeds = dependencies(role)
		}
		if podsOfJob(job) == staged || total > 0 && (inOrder || !slices.Equal(firstNeeds, dependencies(role))) {
			return staged
		}
		total += count(role, "replicas", 1) * podsOfJob(job)
	}
	return total
}

func dependencies(role object) []string {
	var needs []string
	for _, item := range field[[]any](role, "dependsOn") {
		needs = append(needs, fmt.Sprint(item))
	}
	slices.Sort(needs)
	return needs
}

func isInitializer(role string) bool {
	return role == "dataset-initializer" || role == "model-initializer"
}

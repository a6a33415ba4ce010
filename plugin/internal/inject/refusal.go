package inject

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// The rules of this file are those of the chart's ranks.yaml, and test_ranks_refusal.py compares both.

var rankVariables = []string{"RANK", "NODE_RANK", "GROUP_RANK", "PET_NODE_RANK", "PET_RDZV_ENDPOINT", "TF_CONFIG"}

func statesRank(c corev1.Container) bool {
	return slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return slices.Contains(rankVariables, e.Name) })
}

// expectsRanks says whether only Fusebox can give the pods their ranks. A workload with an owner is never refused.
func (p *pod) expectsRanks(workload object) bool {
	plugins := field[object](workload, "spec", "plugins")
	return p.givesNoRanks && !has(plugins, "pytorch") && !has(plugins, "tensorflow") &&
		len(field[[]any](workload, "metadata", "ownerReferences")) == 0 && !(p.jobSet && isInitializer(p.role)) &&
		p.Labels[runLabel] == "torchrun" && !slices.ContainsFunc(p.Spec.Containers, statesRank)
}

// refusal says why admission refuses to create the workload, as far as the manifest and its namespace show that.
func (p *pod) refusal(workload object, preview *Preview) Obstacle {
	switch {
	case !p.expectsRanks(workload):
		return Obstacle{}
	case preview.ByLabel && p.guesses() && preview.DeviceHolder != "":
		return Obstacle{"the label wraps the first container, but " + preview.DeviceHolder + " has the devices",
			"annotate the pod template " + DefaultContainer + ": " + preview.DeviceHolder}
	case preview.Supervised != nil:
		return Obstacle{}
	case p.Labels[injectLabel] == "false":
		return Obstacle{"the label fusebox.dev/inject=false keeps the agent out", "remove that label"}
	case !p.hasAgent() && p.skipReason().Exists():
		return p.skipReason()
	case p.notWrappedReason(p.application()).Exists():
		return p.notWrappedReason(p.application())
	case !p.hasAgent() && p.namespace != nil:
		return Obstacle{"no label asks for the agent", "add the label fusebox.dev/group"}
	default:
		return preview.NotWrapped
	}
}

// refusalError has the text of the chart's ranks.yaml.
func refusalError(obstacle Obstacle) error {
	return fmt.Errorf("each pod would run as rank 0, because its command is not wrapped: %s. Otherwise state the ranks "+
		"in the manifest, as with the variable RANK, or remove the label fusebox.dev/run", obstacle)
}

package ranks

import (
	"cmp"
	"regexp"
)

// Need is what a wrapped command lacks without Fusebox. The operator reads no command line, and believes the report
// that fusebox-run makes of it.
type Need int

const (
	// NeedsNothing means that the command finds its rank and its peers by itself.
	NeedsNothing Need = iota
	// NeedsMaster means that the pod states the command's rank, but not the master's address.
	NeedsMaster
	// NeedsRank means that the command would take itself for rank 0.
	NeedsRank
)

var (
	readsFusebox   = regexp.MustCompile(`FUSEBOX_(RANK|WORLD_SIZE|MEMBERS|LEADER_ADDRESS)`)
	setsRank       = regexp.MustCompile(`\b(NODE_)?RANK=("?\$\{?(NODE_)?RANK)?`)
	readsRank      = regexp.MustCompile(`\$\{?(NODE_|GROUP_|PET_NODE_)?RANK\b`)
	rankOption     = regexp.MustCompile(`--((node|machine)[-_]rank|rdzv[-_]endpoint|standalone)|\b(mpirun|mpiexec|hyperpodrun)\b`)
	startsTorchrun = regexp.MustCompile(`\btorchrun\b|torch\.distributed\.run\b`)
	inlineScript   = regexp.MustCompile(`^\S*sh -\w*c\w* `)
	mayStartTorch  = regexp.MustCompile(`python|torchrun|accelerate|deepspeed|\.(py|sh)\b|\./`)
)

// AreStated returns whether a wrapped command finds its rank and its peers without Fusebox.
func (c Conventions) AreStated(environment func(string) string) bool {
	return c.Need(environment) == NeedsNothing
}

// Need returns what a wrapped command lacks without Fusebox.
func (c Conventions) Need(environment func(string) string) Need {
	if readsFusebox.MatchString(c.WrappedLine) {
		return NeedsRank
	}
	tensorFlow := environment("TF_CONFIG")
	rank := cmp.Or(environment("RANK"), environment("NODE_RANK"), environment("GROUP_RANK"), environment("PET_NODE_RANK"))
	// When the line passes no rank on to torchrun, it reads only its own variable, and would otherwise run alone.
	if startsTorchrun.MatchString(c.WrappedLine) && !readsRank.MatchString(c.WrappedLine) {
		rank, tensorFlow = environment("PET_NODE_RANK"), ""
	}
	switch {
	case !c.Torch && !c.Lightning && !c.OpenMPI,
		cmp.Or(environment("PET_RDZV_ENDPOINT"), tensorFlow) != "",
		!mayReadRank(c.WrappedLine):
		return NeedsNothing
	case rank == "":
		return NeedsRank
	case cmp.Or(environment("MASTER_ADDR"), environment("PET_MASTER_ADDR")) == "":
		return NeedsMaster
	}
	return NeedsNothing
}

// mayReadRank takes a program in the image to use the variables that its label asks for.
func mayReadRank(line string) bool {
	for _, assignment := range setsRank.FindAllStringSubmatch(line, -1) {
		if copiesRank := assignment[2] != ""; !copiesRank {
			return false
		}
	}
	return readsRank.MatchString(line) ||
		!rankOption.MatchString(line) && (!inlineScript.MatchString(line) || mayStartTorch.MatchString(line))
}

package agent

import (
	"fmt"
	"slices"
	"strings"
)

// Releases up to 0.3.0 have no triggers, and compare these phrases instead. The phrases must not change.
const afterLostPeer = " after it lost a peer"

var plannedPhrases = map[Trigger]string{
	Joined:       "a member joined",
	Departs:      "it was told to end, so all members save",
	OtherDeparts: "another member's pod ends, so all members save",
}

func (s Signal) phrase() string {
	switch s.Trigger {
	case CommandFailed:
		return fmt.Sprintf("rank %d ended with exit code %d", s.Rank, s.ExitCode)
	case CommandLostPeer:
		return Signal{CommandFailed, s.Rank, s.ExitCode}.phrase() + afterLostPeer
	case AgentLost:
		return fmt.Sprintf("rank %d has ended its command, because it lost its agent", s.Rank)
	}
	return plannedPhrases[s.Trigger]
}

// trigger reads the phrase only if the pod's agent is of such a release.
func (c Cause) trigger() Trigger {
	if c.Trigger != "" || c.Kind != "Signal" {
		return c.Trigger
	}
	for trigger, phrase := range plannedPhrases {
		if c.Detail == phrase {
			return trigger
		}
	}
	if strings.HasSuffix(c.Detail, afterLostPeer) {
		return CommandLostPeer
	}
	return ""
}

// isBurntBy returns whether this member's signal is the cause of the burn.
func (g Group) isBurntBy(own Signal) bool {
	if g.Cause.Trigger == "" {
		return g.Cause.Detail == own.phrase()
	}
	return g.Cause.Trigger == own.Trigger &&
		slices.ContainsFunc(g.Members, func(m Member) bool { return m.Self && m.ID == g.Cause.Origin.ID })
}

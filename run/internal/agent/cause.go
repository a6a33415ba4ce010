package agent

import (
	"cmp"
	"slices"
	"strings"
)

// Trigger is the typed reason of a burn.
type Trigger string

// The triggers with which a supervisor burns the fuse. docs/reference/agent-api.md explains them.
const (
	CommandFailed   Trigger = "CommandFailed"
	CommandLostPeer Trigger = "CommandLostPeer"
	AgentLost       Trigger = "AgentLost"
	Joined          Trigger = "Joined"
	Departs         Trigger = "Departs"
	OtherDeparts    Trigger = "OtherDeparts"
)

// requested is the trigger of an application's own signal.
const requested Trigger = "Requested"

// hung is the trigger of the agents' burn for a hang.
const hung Trigger = "Hang"

// Signal is a supervisor's request to burn the fuse.
type Signal struct {
	Trigger        Trigger
	Rank, ExitCode int
}

// Cause is why a fuse burnt.
type Cause struct {
	Kind     string   `json:"kind"`
	Verdict  string   `json:"verdict"`
	Trigger  Trigger  `json:"trigger"`
	Subjects []Member `json:"subjects"`
	Origin   Member   `json:"origin"`
	Detail   string   `json:"detail"`
}

// epochEnd describes the end of an epoch that has burnt with this cause.
func (c Cause) epochEnd() EpochEnd {
	byLeave, trigger := c.Verdict == "Left", c.Trigger
	return EpochEnd{
		Reason: c.String(), Unexplained: c.Kind == "Tombstone", Requested: trigger == requested, ByHang: trigger == hung,
		ByLeave: byLeave, ByVictim: trigger == CommandLostPeer, ByIsolation: c.Verdict == "Isolated",
		Planned: byLeave || trigger == Joined || trigger == Departs || trigger == OtherDeparts,
	}
}

// isBurntBy returns whether this member's signal is the cause of the burn.
func (g Group) isBurntBy(own Signal) bool {
	return g.Cause.Trigger == own.Trigger &&
		slices.ContainsFunc(g.Members, func(m Member) bool { return m.Self && m.ID == g.Cause.Origin.ID })
}

// String describes the cause on one line, for a log.
func (c Cause) String() string {
	var subjects []string
	for _, subject := range c.Subjects {
		subjects = append(subjects, cmp.Or(subject.Name, subject.ID))
	}
	text := strings.TrimSpace(cmp.Or(c.Verdict, c.Kind) + " " + strings.Join(subjects, ", "))
	if c.Detail != "" {
		text += ": " + c.Detail
	}
	return strings.Join(strings.Fields(text), " ")
}

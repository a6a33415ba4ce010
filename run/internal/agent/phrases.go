package agent

import "fmt"

var plannedPhrases = map[Trigger]string{
	Joined:       "a member joined",
	Departs:      "it was told to end, so all members save",
	OtherDeparts: "another member's pod ends, so all members save",
}

// phrase is the detail of the burn. A status stores an incident without its trigger, and a new leader of the operator
// finds the trigger again from these words, so they must not change.
func (s Signal) phrase() string {
	switch s.Trigger {
	case CommandFailed:
		return fmt.Sprintf("rank %d ended with exit code %d", s.Rank, s.ExitCode)
	case CommandLostPeer:
		return Signal{CommandFailed, s.Rank, s.ExitCode}.phrase() + " after it lost a peer"
	case AgentLost:
		return fmt.Sprintf("rank %d has ended its command, because it lost its agent", s.Rank)
	}
	return plannedPhrases[s.Trigger]
}

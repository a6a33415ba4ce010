package agent

import "testing"

// A new leader finds the trigger of a stored incident by its phrase.
func TestSignalHasThePhraseThatTheLastReleaseReads(t *testing.T) {
	for trigger, want := range map[Trigger]string{
		Joined:          "a member joined",
		Departs:         "it was told to end, so all members save",
		OtherDeparts:    "another member's pod ends, so all members save",
		CommandFailed:   "rank 1 ended with exit code 2",
		CommandLostPeer: "rank 1 ended with exit code 2 after it lost a peer",
		AgentLost:       "rank 1 has ended its command, because it lost its agent",
	} {
		if got := (Signal{Trigger: trigger, Rank: 1, ExitCode: 2}).phrase(); got != want {
			t.Errorf("the phrase of %s is %q, want %q", trigger, got, want)
		}
	}
}

package agent

import "testing"

func TestOnlyALeaveAJoinOrADepartureIsAPlannedEnd(t *testing.T) {
	for _, c := range []struct {
		cause                Cause
		planned, unexplained bool
	}{
		{cause: Cause{Kind: "Verdict", Verdict: "Left"}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: "a member joined"}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: "it was told to end, so all members save"}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: "another member's pod ends, so all members save"}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: Departs, Detail: "any text"}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: "Requested", Detail: "a member joined"}},
		{cause: Cause{Kind: "Signal", Detail: "rank 1 ended with exit code 1"}},
		{cause: Cause{Kind: "Verdict", Verdict: "Unreachable"}},
		{cause: Cause{Kind: "Tombstone"}, unexplained: true},
	} {
		if end := c.cause.epochEnd(); end.Planned != c.planned || end.Unexplained != c.unexplained {
			t.Errorf("%v: %+v", c.cause, end)
		}
	}
}

func TestBurnByAVictimIsKnownByItsTriggerOrByThePhraseOfARelease(t *testing.T) {
	const released = "rank 1 ended with exit code 2 after it lost a peer"
	if phrase := (Signal{CommandLostPeer, 1, 2}).phrase(); phrase != released {
		t.Errorf("the phrase is %q", phrase)
	}
	for _, cause := range []Cause{{Kind: "Signal", Trigger: CommandLostPeer}, {Kind: "Signal", Detail: released}} {
		if !cause.epochEnd().ByVictim {
			t.Errorf("%+v is no burn by a victim", cause)
		}
	}
}

func TestEqualSignalOfAnotherMemberIsNotThisMembersBurn(t *testing.T) {
	for origin, want := range map[string]bool{"a": true, "b": false} {
		burnt := Group{
			Members: []Member{{ID: "a", Self: true}, {ID: "b"}},
			Cause:   Cause{Trigger: CommandFailed, Origin: Member{ID: origin}},
		}
		if burnt.isBurntBy(Signal{Trigger: CommandFailed}) != want {
			t.Errorf("with the origin %s, want %v", origin, want)
		}
	}
}

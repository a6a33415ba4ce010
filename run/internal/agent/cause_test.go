package agent

import "testing"

func TestOnlyALeaveAJoinOrADepartureIsAPlannedEnd(t *testing.T) {
	for _, c := range []struct {
		cause                Cause
		planned, unexplained bool
	}{
		{cause: Cause{Kind: "Verdict", Verdict: "Left"}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: Joined}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: OtherDeparts}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: Departs, Detail: "any text"}, planned: true},
		{cause: Cause{Kind: "Signal", Trigger: "Requested", Detail: "a member joined"}},
		{cause: Cause{Kind: "Signal", Trigger: CommandFailed}},
		{cause: Cause{Kind: "Verdict", Verdict: "Unreachable"}},
		{cause: Cause{Kind: "Tombstone"}, unexplained: true},
	} {
		if end := c.cause.epochEnd(); end.Planned != c.planned || end.Unexplained != c.unexplained {
			t.Errorf("%v: %+v", c.cause, end)
		}
	}
}

func TestBurnByAVictimIsKnownByItsTrigger(t *testing.T) {
	if !(Cause{Kind: "Signal", Trigger: CommandLostPeer}).epochEnd().ByVictim {
		t.Error("it is no burn by a victim")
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

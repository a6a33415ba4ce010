package agent

import "testing"

func TestOnlyALeaveAJoinOrADepartureIsAPlannedEnd(t *testing.T) {
	for _, c := range []struct {
		cause                Cause
		planned, unexplained bool
	}{
		{cause: Cause{Kind: "Verdict", Verdict: "Left"}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: ReasonJoined}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: ReasonDeparts}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: ReasonOtherDeparts}, planned: true},
		{cause: Cause{Kind: "Signal", Detail: "rank 1 ended with exit code 1"}},
		{cause: Cause{Kind: "Verdict", Verdict: "Unreachable"}},
		{cause: Cause{Kind: "Tombstone"}, unexplained: true},
	} {
		if end := c.cause.epochEnd(); end.Planned != c.planned || end.Unexplained != c.unexplained {
			t.Errorf("%v: %+v", c.cause, end)
		}
	}
}

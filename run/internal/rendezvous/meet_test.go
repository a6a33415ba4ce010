package rendezvous

import (
	"errors"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
)

const pullsImage = "trainer-1 (the application's container has not started)"

func groupInEpoch4(t *testing.T, barrier agent.Answer) (*Group, *agenttest.Agent) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.SetBarrier(barrier)
	g := group(t, fake.Endpoint)
	g.Name, g.Timeout = "team/trainer", 10*time.Millisecond
	return g, fake
}

func TestMeetLogsTheAwaitedPodAndOutlastsItsTimeoutWhileTheWaitIsExempt(t *testing.T) {
	g, fake := groupInEpoch4(t, agent.Answer{WaitingFor: pullsImage, ExemptFromWait: true})
	var log []string
	// The line comes after a call that has used up the timeout.
	g.Log = func(line string) {
		log = append(log, line)
		fake.SetGroup(agenttest.GroupOfThree(5))
	}

	start, err := g.Meet(testenv.Context(t), 5)

	if err != nil || start.Epoch != 5 || !start.Renewal.Intact || strings.Join(log, "") != "waiting for "+pullsImage {
		t.Errorf("%+v, %v, %q", start, err, log)
	}
}

func TestMeetNamesTheAwaitedPodWhenItTimesOut(t *testing.T) {
	g, _ := groupInEpoch4(t, agent.Answer{WaitingFor: "1 more pod"})

	if _, err := g.Meet(testenv.Context(t), 5); err == nil || !strings.Contains(err.Error(), "waiting for 1 more pod") {
		t.Error(err)
	}
}

func TestMeetFailsAtOnceWhenFinishedMembersLeaveTooFew(t *testing.T) {
	g, _ := groupInEpoch4(t, agent.Answer{CannotBegin: true})
	g.Timeout = time.Hour

	if _, err := g.Meet(testenv.Context(t), 5); !errors.Is(err, ErrTooManyFinished) {
		t.Error(err)
	}
}

func TestOnlyRank0WithoutItsOwnWaitEndsWhenNoWatchedRankHasWorkedForHalfAMinute(t *testing.T) {
	for _, c := range []struct {
		rank          int
		sinceWork     time.Duration
		ownWait, ends bool
	}{{0, 30 * time.Second, false, true}, {0, 29 * time.Second, false, false}, {1, time.Hour, false, false}, {0, time.Hour, true, false}} {
		g := Group{OwnWait: c.ownWait, lastRank: c.rank, Log: func(string) {}}
		if g.endsAlone(agent.Advice{}, c.sinceWork) != c.ends {
			t.Errorf("%+v", c)
		}
	}
}

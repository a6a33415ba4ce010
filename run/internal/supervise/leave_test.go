package supervise

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"fusebox.dev/run/internal/agent"
)

func (p *stage) AwaitHeld(ctx context.Context) { p.sleepUntil(ctx, p.agentAwayUntil) }

// stalledAgent is a stage whose agent answers no leave before a certain time.
type stalledAgent struct {
	*stage
	until time.Duration
}

func (a stalledAgent) Leave(ctx context.Context) error {
	if a.now() < a.until && !a.sleepUntil(ctx, a.until) {
		return errors.New("no answer")
	}
	return nil
}

func TestLeaveWaitsForAnAbsentAgentOnlyAsLongAsTheOtherMembersDo(t *testing.T) {
	patient := agent.Answer{TimeoutMilliseconds: 60_000, SupervisorAddress: "127.0.0.1:7947"}
	for name, c := range map[string]struct {
		renewal                     agent.Answer
		lifelineBack, answers, ends time.Duration
		fails                       bool
	}{
		"the agent is there":              {renewal: patient},
		"the lifeline is back after 20 s": {renewal: patient, lifelineBack: 20 * s, answers: 19 * s, ends: 20 * s},
		"the agent stalls for 20 s":       {renewal: patient, answers: 20 * s, ends: 20 * s},
		"the agent stays away":            {renewal: patient, answers: forever, ends: 60 * s, fails: true},
		"the group is not patient":        {renewal: allIsWell, answers: 20 * s, ends: leaveTimeout, fails: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, failed := &stage{agentAwayUntil: c.lifelineBack, begunAt: time.Now()}, false
			x := &execution{ctx: t.Context(), Supervisor: &Supervisor{
				Group: stalledAgent{p, c.answers}, Lifeline: p, firstRenewal: c.renewal,
				Log: func(string) { failed = true },
			}}

			x.leaveAfterSuccess()

			if failed != c.fails || p.now() < c.ends || p.now() > c.ends+leaveTimeout {
				t.Errorf("%s: ends after %v, failed: %v", name, p.now(), failed)
			}
		})
	}
}

package supervise

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

// operatorCountsBetween returns an agent whose advice says from the first time until the second that the operator counts.
func operatorCountsBetween(from, until time.Duration) func(time.Duration) (agent.Answer, bool) {
	return func(at time.Duration) (agent.Answer, bool) {
		answer := allIsWell
		answer.Advice.OperatorCounts = from <= at && at < until
		return answer, true
	}
}

// repeatedFailures returns scenes in which a job fails 20 times, and then runs until SIGTERM.
func repeatedFailures() map[string]scene {
	fails := slices.Repeat([]run{{lasts: s, code: 1}}, 20)
	return map[string]scene{
		"its own errors":            {runs: fails},
		"errors after another burn": {runs: fails, otherFailedFirst: true, blame: &agent.Blame{Charged: true}},
		"errors without a cause":    {runs: fails, lastLines: peerClosed, blame: &agent.Blame{Unsettled: true}},
		"errors of another pod":     {runs: fails, blame: &agent.Blame{}},
		"hangs":                     {epochEnds: hangs(s, s)},
	}
}

func TestDefaultRestartsEndNoJobAndAreNotLoggedWhileTheOperatorCounts(t *testing.T) {
	for name, c := range repeatedFailures() {
		t.Run(name, func(t *testing.T) {
			c.restarts, c.defaultRestarts, c.agent, c.code = 3, true, operatorCountsBetween(0, forever), 143

			p := play(t, c)

			log := strings.Join(p.log, "\n")
			if p.starts != 21 || strings.Contains(log, " of 3") || strings.Contains(log, "--restarts") {
				t.Errorf("%d starts\n%s", p.starts, log)
			}
		})
	}
}

func TestPausesAreTheSameWhetherOrNotTheOperatorCounts(t *testing.T) {
	// The length of a pause has a jitter, so the times are left out.
	actions := func(p *stage) (all []string) {
		for _, line := range p.told {
			_, action, _ := strings.Cut(line, " ")
			all = append(all, action)
		}
		return all
	}
	for name, c := range repeatedFailures() {
		t.Run(name, func(t *testing.T) {
			c.restarts, c.code = 99, 143
			want := actions(play(t, c))
			c.restarts, c.defaultRestarts, c.agent = 3, true, operatorCountsBetween(0, forever)

			if got := actions(play(t, c)); !slices.Equal(got, want) {
				t.Errorf("\n got %q\nwant %q", got, want)
			}
		})
	}
}

func TestLimitsOfTheUserApplyWhileTheOperatorCounts(t *testing.T) {
	counts := operatorCountsBetween(0, forever)
	playAll(t, map[string]scene{
		"--restarts for errors": {
			agent: counts, restarts: 1, runs: slices.Repeat([]run{{lasts: s, code: 1}}, 9), code: 1,
			story: "0 start 1; 1 start 2; 2 close", logs: "restart 1 of 1",
		},
		"--restarts plus five for hangs": {
			agent: counts, restarts: 1, epochEnds: hangs(s, s), code: 143, logs: "hung or failed 7 times",
		},
		"--give-up-after": {
			agent: counts, defaultRestarts: true, giveUpAfter: 3, epochEnds: burnAt(s),
			firstError: agent.FirstError{Pod: "b", GivenUp: true}, code: ExitGivenUp,
		},
	})
}

// Each command fails after 100 s, so the pauses do not move a failure across a change of the advice.
func TestOnlyFailuresThatTheOperatorDidNotCountUseUpTheDefaultRestarts(t *testing.T) {
	for name, c := range map[string]struct {
		from, until time.Duration
		starts      int
	}{
		"the operator never counts":                  {0, 0, 3},
		"it stops after four failures":               {0, 450 * s, 7},
		"it stops in the pause after the second one": {0, 200*s + 100*ms, 5},
		"it counts only the second one":              {150 * s, 250 * s, 4},
		"it begins in the pause after the second":    {200*s + 100*ms, 250 * s, 4},
		"it begins during the last allowed run":      {250 * s, 350 * s, 4},
	} {
		t.Run(name, func(t *testing.T) {
			p := play(t, scene{
				runs: slices.Repeat([]run{{lasts: 100 * s, code: 1}}, 9), restarts: 2, defaultRestarts: true,
				agent: operatorCountsBetween(c.from, c.until), code: 1, logs: "after 2 restarts: giving up",
			})

			if p.starts != c.starts {
				t.Error(p.told)
			}
		})
	}
}

package main

import (
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
)

func TestAdviceThatTheOperatorCountsLiftsOnlyTheRestartsOfTheLabel(t *testing.T) {
	// The command fails once. If it starts again, it ends its supervisor with SIGTERM.
	const script = `[ "$FUSEBOX_EPOCH" -gt 1 ] || exit 7; kill $PPID; exec sleep 600`
	for variable, want := range map[string]int{
		"FUSEBOX_RUN_OPTIONS=":                  143,
		"FUSEBOX_RUN_OPTIONS=--give-up-after=3": 143,
		"FUSEBOX_RUN_OPTIONS=--restarts=0":      7,
		"WRAPPED=no":                            7,
	} {
		t.Run(variable, func(t *testing.T) {
			t.Parallel()
			fake := agenttest.Start(t, agenttest.GroupOfThree(1))
			fake.SetBarrier(agent.Answer{Advice: agent.Advice{OperatorCounts: true}})
			fake.AutoAdvanceEpochs(t)
			r := prepare(t, fake.Endpoint, "--restarts=0", "--", "sh", "-c", script)
			r.Env = append(r.Env, variable)

			if code := r.start(t).exitCode(t); code != want {
				t.Errorf("%d, %q", code, r.err.String())
			}
		})
	}
}

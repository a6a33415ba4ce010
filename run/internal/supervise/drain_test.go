package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func (p *stage) DiesOfSIGTERM() bool      { return p.current.behindShell }
func (p *stage) HasClients([]string) bool { return p.now() < p.clientsUntil }

func TestServerBehindAShellGetsSIGTERMWhenItsRequestsHaveFinished(t *testing.T) {
	terminatesAt := func(begin time.Duration) func(time.Duration) (agent.Answer, bool) {
		return func(at time.Duration) (agent.Answer, bool) {
			answer := allIsWell
			answer.Advice.Serves, answer.Terminating = true, at >= begin
			return answer, true
		}
	}
	for name, c := range map[string]struct {
		change func(*scene)
		at     string
	}{
		"it has no client":              {func(c *scene) { c.clientsUntil = 0 }, "12"},
		"the last client goes":          {func(c *scene) { c.clientsUntil = 11*s + 50*ms }, "13"},
		"a client stays":                {func(*scene) {}, "14.5"},
		"a preStop hook has used time":  {func(c *scene) { c.agent = terminatesAt(7 * s) }, "11.5"},
		"the epoch ends":                {func(c *scene) { c.epochEnds = burnAt(11 * s) }, "11"},
		"a worker waits for its leader": {func(c *scene) { c.rank, c.clientsUntil, c.epochEnds = 1, 0, burnAt(14*s) }, "14"},
		"a second SIGTERM comes":        {func(c *scene) { c.signals = append(c.signals, signalAt{11 * s, syscall.SIGTERM}) }, "11"},
		"the first process handles it":  {func(c *scene) { c.runs = nil }, "10"},
		"the group does not serve":      {func(c *scene) { c.agent = nil }, "10"},
	} {
		t.Run(name, func(t *testing.T) {
			server := scene{
				runs: []run{{behindShell: true}}, signals: []signalAt{{10 * s, syscall.SIGTERM}},
				agent: terminatesAt(10 * s), clientsUntil: forever, code: 143,
			}
			c.change(&server)
			if told := play(t, server).told; told[1] != c.at+" forward terminated" {
				t.Errorf("got %q, want the first signal at %s s", told, c.at)
			}
		})
	}
}

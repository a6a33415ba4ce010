package supervise

import (
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func TestHardLeaseDecidesWhenACommandThatIgnoresSIGTERMIsKilled(t *testing.T) {
	start := time.Unix(0, 0)
	until := func(end time.Duration) agent.Answer {
		return agent.Answer{HardLeaseMilliseconds: 30_000, HardLeaseEndMilliseconds: end.Milliseconds(), RequestedAt: start}
	}
	for name, test := range map[string]struct {
		event        any
		at, killedAt time.Duration
	}{
		"a burn does not add the grace":             {agent.EpochEnd{}, 10 * s, 30 * s},
		"the kubelet's SIGTERM does not lift it":    {syscall.SIGTERM, 10 * s, 30 * s},
		"a contact extends it":                      {until(39 * s), 10 * s, 39 * s},
		"an agent without a contact leaves it":      {until(0), 10 * s, 30 * s},
		"a contact after its end does not renew it": {until(70 * s), 40 * s, 40 * s},
		"an answer without one lifts it":            {agent.Answer{}, 10 * s, 0},
	} {
		t.Run(name, func(t *testing.T) {
			m, _ := machine{grace: 120 * s}.step(until(30*s), start)
			m, _ = m.step(test.event, start.Add(test.at))
			var killedAt time.Duration
			for now := m.now; killedAt == 0 && !now.IsZero() && now.Sub(start) < time.Hour; now = m.wakeAt() {
				if m, _ = m.step(nil, now); m.cause != none {
					m, _ = m.step(processesLeft(1), now)
				}
				if m.out.kill {
					killedAt = now.Sub(start)
				}
			}
			if killedAt != test.killedAt {
				t.Errorf("killed at %v, want %v", killedAt, test.killedAt)
			}
		})
	}
}

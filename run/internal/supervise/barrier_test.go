package supervise

import (
	"strings"
	"testing"
	"time"
)

func TestTheExitBarrier(t *testing.T) {
	const s = time.Second
	for name, c := range map[string]struct {
		world       world
		story, says string
	}{
		"opens when all are done": {world{barrier: 60 * s, othersDone: 20 * s}, "20 release", "waiting up to 1m0s"},
		"opens at its limit":      {world{barrier: 60 * s, othersDone: 90 * s}, "65 release", "not done after 1m0s: b, c, d and 2 more"},
		"opens on SIGTERM":        {world{barrier: 9000 * s, othersDone: 8000 * s}, "3600 release", ""},
		"starts the command again after a burn": {
			world{barrier: 60 * s, othersDone: 20 * s, burns: []time.Duration{9 * s}},
			"9 restarted; 9 start 2; 14 leave; 14 end; 20 release", "before all were done",
		},
		"does not start it again for its own leave": {
			world{barrier: 60 * s, othersDone: 20 * s, burns: []time.Duration{6 * s}, leaveBurns: true}, "6 release", "onLeave: Continue",
		},
		"opens when the member is removed": {
			world{barrier: 60 * s, othersDone: 20 * s, burns: []time.Duration{6 * s}, removes: true}, "6 release", "",
		},
		"is not there in a large group": {world{barrier: 60 * s, othersDone: 20 * s, size: 64}, "5 release", "at most 64 members"},
	} {
		t.Run(name, func(t *testing.T) {
			w := c.world
			w.lives = []lifetime{{5 * s, 0}, {5 * s, 0}}
			w.check(t, 0, 0, "0 start 1; 5 leave; 5 end; "+c.story)
			if !strings.Contains(strings.Join(w.log, "\n"), c.says) {
				t.Errorf("%q", w.log)
			}
		})
	}
}

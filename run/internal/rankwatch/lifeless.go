package rankwatch

import (
	"fmt"
	"time"

	"fusebox.dev/run/internal/vitals"
)

const (
	// quietTime is how long all probes see no life before the kernel's counters are read. A job that trains costs no reading.
	quietTime = time.Second
	// statesTime is the lifeless time from which a reading has the threads' states.
	statesTime = 2 * time.Second
	// Readings are a tenth of the pause apart, up to longestPeriod.
	longestPeriod = 2500 * time.Millisecond
	// blindTime without a reading, as in a frozen pod, counts as life.
	blindTime = 10 * time.Second
	// missingReadings in a row are no longer explained by processes that end during a reading.
	missingReadings = 10
)

// ReadVitals is vitals.Reader.Read.
type ReadVitals func(ranks map[int]vitals.Rank, stores []vitals.Store, withStates bool) vitals.Snapshot

// lifeClock joins the signs of life that the probes see with those that the kernel shows, for the whole pod.
type lifeClock struct {
	read ReadVitals
	log  func(string)

	judge vitals.Judge
	// pausedAt is the first reading of this pause; zero outside one.
	pausedAt, readAt, aliveAt time.Time
	missing                   int
	// sign is the kind of the last sign of life.
	sign vitals.Sign
}

// lifeless returns the time since the last sign of life.
func (c *lifeClock) lifeless(reports []report, stores []vitals.Store, now time.Time) time.Duration {
	for _, each := range reports {
		at, sign := each.lastLife(now)
		if c.noteLife(at, sign); now.Sub(at) < quietTime {
			c.pausedAt = time.Time{}
			return 0
		}
	}
	if c.pausedAt.IsZero() || now.Sub(c.readAt) >= blindTime {
		c.judge, c.pausedAt = vitals.Judge{}, now
		c.noteLife(now.Add(-quietTime-period), c.sign)
	}
	if now.Sub(c.readAt) >= min(now.Sub(c.pausedAt)/10, longestPeriod) {
		c.takeReading(reports, stores, now)
	}
	if c.aliveAt.Equal(c.readAt) {
		return 0
	}
	return now.Sub(c.aliveAt)
}

func (c *lifeClock) noteLife(at time.Time, sign vitals.Sign) {
	if at.After(c.aliveAt) {
		c.aliveAt, c.sign = at, sign
	}
}

func (c *lifeClock) takeReading(reports []report, stores []vitals.Store, now time.Time) {
	ranks := map[int]vitals.Rank{}
	for _, each := range reports {
		if each.State != "joining" {
			ranks[each.PID] = vitals.Rank{Role: each.role(), ProbeThread: each.Thread, AwaitsThread: each.AwaitsThread}
		}
	}
	snapshot := c.read(ranks, stores, now.Sub(c.aliveAt) >= statesTime)
	c.readAt = now
	if sign := c.judge.SignOfLife(snapshot); sign != "" {
		c.noteLife(now, sign)
	}
	if c.missing++; snapshot.Missing == "" || len(snapshot.Processes) == 0 {
		c.missing = 0
	} else if c.missing == missingReadings {
		go c.log(fmt.Sprintf("--watch-ranks cannot read %s, so this pod always counts as alive; "+
			"to restart a hung job, set burnAfterSeconds", snapshot.Missing))
	}
}

// lastLife returns the probe's last sign of life. A rank that waits for others inside a save does not write.
func (r report) lastLife(now time.Time) (time.Time, vitals.Sign) {
	if r.Excuse != "" && r.State != "stopped" && (r.Excuse != vitals.Save || r.State != "waiting") {
		return now, r.Excuse
	}
	return r.at.Add(-time.Duration(r.QuietMilliseconds) * time.Millisecond), vitals.MainThread
}

func (r report) role() vitals.Role {
	switch {
	case r.State == "waiting":
		return vitals.Waiter
	case r.PollsLock:
		return vitals.Helper
	}
	return vitals.Worker
}

package supervise

import (
	"time"

	"fusebox.dev/run/internal/saving"
)

// hold keeps the SIGTERM of a burn back from a command that is in the middle of a save, which the signal would tear.
// It moves no deadline for SIGKILL.
type hold struct {
	save saving.Watch
	// lookedAt is when the last look at the command began, and looking whether its result is still to come.
	lookedAt time.Time
	looking  bool
	// active is whether SIGTERM waits for a save that has been seen. released is set when it has stopped waiting.
	active, released bool
}

// lastShare returns the part of a period that a held SIGTERM leaves for the command's own end.
func lastShare(period time.Duration, diesOfSIGTERM bool) time.Duration {
	if diesOfSIGTERM {
		return period / 10
	}
	return period / 2
}

func (m *machine) onLook(look saving.Look) {
	h := &m.hold
	if h.looking = false; h.released {
		return
	}
	if h.save.See(look, m.now); h.save.Over || !m.mayHold() {
		return
	}
	if !h.active {
		m.log("the command seems to be saving%s: holding SIGTERM back until it is done, within --grace (%v)",
			firstFile(look), m.grace)
	}
	// When a rank fails for the loss of its peer, its launcher would end the rank that saves.
	h.active, m.out.stopLaunchers = true, look.Launchers
}

// holdsForSave returns whether SIGTERM has to wait, and asks for the next look.
func (m *machine) holdsForSave() bool {
	h := &m.hold
	if h.released {
		return false
	}
	if h.save.Over || !m.mayHold() || !m.hasTimeToHold() {
		if h.active && !h.save.Over && m.mayHold() {
			m.log("the command is still saving, but needs the rest of its time to end: sending SIGTERM, " +
				"which may tear the save; raise --grace, or under the label terminationGracePeriodSeconds")
		}
		h.active, h.released = false, true
		return false
	}
	if !h.looking && m.now.Sub(h.lookedAt) >= tick {
		h.looking, h.lookedAt, m.out.look = true, m.now, true
	}
	return true
}

// mayHold is false at a planned end, at which all ranks save on the signal, and when the order to end is from outside.
func (m *machine) mayHold() bool {
	return m.cause != succeeded && !m.saves && m.endSignal == 0 && !m.lease.isTerminating() &&
		!m.lease.isStale() && !m.killed && !m.done
}

// hasTimeToHold returns whether SIGTERM can wait for another tick.
func (m *machine) hasTimeToHold() bool {
	leaves := func(deadline time.Time, period time.Duration) bool {
		return deadline.IsZero() || deadline.Sub(m.now)-tick >= lastShare(period, m.hold.save.Latest.DiesOfSIGTERM)
	}
	return leaves(m.killAt, m.grace) && leaves(m.hard.endsAt, min(m.grace, m.hard.length))
}

func firstFile(look saving.Look) string {
	if len(look.Files) == 0 {
		return ""
	}
	return " " + look.Files[0].Path
}

package supervise

import (
	"time"

	"fusebox.dev/run/internal/agent"
)

// hardLease is the time at which a command is killed, whatever its grace. No signal and no freeze moves it, because the
// operator may start a replacement right after it. See docs/develop/fence.md.
type hardLease struct {
	length time.Duration
	// endsAt is zero for a command that holds none.
	endsAt time.Time
}

// renew extends the lease, or lifts it. One that has expired stays so.
func (h *hardLease) renew(answer agent.Answer, now time.Time) {
	end := answer.RequestedAt.Add(milliseconds(answer.HardLeaseEndMilliseconds))
	switch {
	case h.hasExpired(now):
	case answer.HardLeaseMilliseconds == 0:
		*h = hardLease{}
	case end.After(h.endsAt):
		*h = hardLease{length: milliseconds(answer.HardLeaseMilliseconds), endsAt: end}
	}
}

func (h *hardLease) hasExpired(now time.Time) bool {
	return !h.endsAt.IsZero() && !now.Before(h.endsAt)
}

// limit returns the lease's end if that is still to come, and comes before due. Zero is never.
func (h *hardLease) limit(due, now time.Time) time.Time {
	if h.endsAt.After(now) && (due.IsZero() || h.endsAt.Before(due)) {
		return h.endsAt
	}
	return due
}

package supervise

import (
	"context"
	"fmt"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/backoff"
)

// leaveTimeout keeps an absent agent from holding up the end.
const leaveTimeout = 2 * time.Second

// leave tells the agent that the work is done.
func (s *Supervisor) leave() { s.logFailedLeave(s.leaveOnce()) }

// leaveAfterSuccess is leave for a command that has just exited, whose supervisor port may still be open.
func (x *execution) leaveAfterSuccess() {
	if x.firstRenewal.SupervisorAddress == "" {
		x.leave()
		return
	}
	x.logFailedLeave(x.leaveWhenAgentIsBack())
}

func (s *Supervisor) logFailedLeave(err error) {
	if err != nil {
		s.Log(fmt.Sprintf("the work is done, but the leave failed, so the agent will report a failure: %v", err))
	}
}

func (s *Supervisor) leaveOnce() error {
	ctx, cancel := context.WithTimeout(context.Background(), leaveTimeout)
	defer cancel()
	return s.Group.Leave(ctx)
}

// leaveWhenAgentIsBack waits for an absent agent as long as the other members do. They would take an end without a
// leave for a failure, and interrupt the ranks that still work.
func (x *execution) leaveWhenAgentIsBack() error {
	ctx, cancel := context.WithTimeout(x.ctx, milliseconds(x.firstRenewal.TimeoutMilliseconds))
	defer cancel()
	for pause := (backoff.Backoff{Initial: 50 * time.Millisecond, Max: time.Second}); ; {
		// A lifeline that opens after the leave would begin a new life.
		x.Lifeline.AwaitHeld(ctx)
		if err := x.leaveOnce(); err == nil || agent.IsFinal(err) || !pause.Wait(ctx) {
			return err
		}
	}
}

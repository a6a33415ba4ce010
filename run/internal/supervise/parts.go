package supervise

import (
	"context"
	"os"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/errorrow"
	"fusebox.dev/run/internal/ranks"
	"fusebox.dev/run/internal/rendezvous"
	"fusebox.dev/run/internal/saving"
)

// Group is this pod's group.
type Group interface {
	Meet(ctx context.Context, epoch int64) (rendezvous.Start, error)
	HoldLease(ctx context.Context, epoch int64, renewed func(agent.Answer))
	Pause(ctx context.Context, epoch int64)
	Watch(ctx context.Context, epoch int64) agent.EpochEnd
	Burn(ctx context.Context, epoch int64, why agent.Signal) (first bool, err error)
	Report(agent.Failure)
	FirstError() agent.FirstError
	Blame() agent.Blame
	Leave(ctx context.Context) error
	AwaitOthers(ctx context.Context, epoch int64) (unfinished []string)
	AwaitPlan(ctx context.Context)
}

// Lifeline is held for as long as the supervisor runs.
type Lifeline interface {
	AwaitHeld(ctx context.Context)
	Restarting()
	Restarted()
	Close()
}

// Command can run once at a time. process.Host describes its methods.
type Command interface {
	Inspector
	Start(world ranks.World) (exitCode <-chan int, err error)
	Signal(os.Signal)
	Terminate()
	Kill()
	Stop(chosen func(pid int) bool)
	Continue()
	// LookForSave returns within a second.
	LookForSave() saving.Look
	Running() int
	Reaped() <-chan struct{}
	AwaitOutput()
	DrainOutput()
	ErrorLines() errorrow.Excerpt
	Traceback() (at time.Time, found errorrow.Excerpt)
}

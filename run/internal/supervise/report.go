package supervise

import (
	"context"
	"fmt"
	"time"
)

// report is the progress of telling the agent why a command ends.
type report struct {
	// restarting is closed when the command's processes may be ended, and nil after the execution has seen that.
	restarting chan struct{}
	// pending receives the result, and is nil when no report is under way.
	pending chan report
	// burntFuse is whether the command's own failure has burnt the fuse.
	burntFuse bool
	err       error
}

func (x *execution) startReport() {
	if x.cause == signalled {
		return
	}
	restarting, pending := make(chan struct{}), make(chan report, 1)
	x.report = report{restarting: restarting, pending: pending}
	why, code := x.cause, x.exitCode
	x.background.Go(func() {
		result := x.tellAgent(why, code)
		close(restarting)
		if why == leaseExpired {
			// The other members may have put up with the agent's silence, and must not wait for this command.
			_, result.err = x.Group.Burn(x.ctx, x.world.Epoch,
				fmt.Sprintf("rank %d has ended its command, because it lost its agent", x.world.Rank))
		}
		pending <- result
	})
}

// tellAgent does what has to precede SIGTERM.
func (x *execution) tellAgent(why cause, code int) (result report) {
	switch why {
	case succeeded:
		x.leave()
		if left := x.Command.Running(); left > 0 {
			x.Log(fmt.Sprintf("the command is done, but %d of its processes still run: ending them; "+
				"for a service, keep the command in the foreground", left))
		}
		return result
	case failedForGood:
		x.reportLastFailure(code)
		return result
	case failed:
		result.burntFuse, result.err = x.reportFailure(code)
	case epochOver:
		x.reportIfFailing()
	}
	x.Lifeline.Restarting()
	return result
}

// reportFailure burns the fuse. burntFuse is false if another member had failed first.
func (x *execution) reportFailure(code int) (burntFuse bool, err error) {
	exitedAt := time.Now()
	if burntFuse, err = x.burnForExit(x.ctx, code); err != nil {
		return false, err
	}
	x.reportExit(code, exitedAt, burntFuse)
	if burntFuse {
		x.failures++
		x.Log(fmt.Sprintf("the command ended with exit code %d: restart %d of %d, with the group",
			code, x.failures, x.Restarts))
	} else {
		x.Log(fmt.Sprintf("the command ended with exit code %d after the fuse had burnt: "+
			"it starts again with the group", code))
	}
	return burntFuse, nil
}

func (x *execution) reportLastFailure(code int) {
	exitedAt := time.Now()
	if x.Restarts > 0 {
		x.Log(fmt.Sprintf("the command ended with exit code %d, after %d restarts: giving up", code, x.Restarts))
	}
	if x.Command.Running() > 0 {
		// The closed lifeline would notify the other members only when these processes have ended.
		ctx, cancel := context.WithTimeout(x.ctx, reportTimeout)
		defer cancel()
		x.burnForExit(ctx, code)
	}
	x.reportExit(code, exitedAt, true)
}

func (x *execution) burnForExit(ctx context.Context, code int) (first bool, err error) {
	return x.Group.Burn(ctx, x.world.Epoch, fmt.Sprintf("rank %d ended with exit code %d", x.world.Rank, code))
}

package supervise

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
)

// lastBurnTimeout limits the burn for a command that has no restart left, so that an absent agent does not hold up the
// supervisor's exit.
const lastBurnTimeout = time.Second

// report is the result of telling the agent why a command ends.
type report struct {
	diagnosis
	// burntFuse is whether the command's exit has burnt the fuse.
	burntFuse bool
	// givesUp is whether the command has failed itself, and has no restart left.
	givesUp bool
	err     error
}

func (x *execution) startReport(why cause, code int, hung bool) {
	switch why {
	case signalled:
		return
	case failed, leaseExpired:
		// An absent agent cannot tell the other members.
		x.closePort()
	}
	x.background.Go(func() {
		var evidence sync.WaitGroup
		if hung {
			// The ranks soon lose their peers, so their stacks cannot wait for the agent's answers.
			evidence.Go(x.Command.LogStacks)
		}
		result := x.tellAgent(why, code)
		evidence.Wait()
		x.send(announced{})
		switch {
		case why == epochOver && result.symptom != "":
			// The members that the command took down may have ended sooner. SIGTERM does not wait for this report.
			x.sendFailure(result.diagnosis, 0, false)
		case why == leaseExpired:
			// The other members may have put up with the agent's silence, and must not wait for this command.
			_, result.err = x.burn(x.ctx, agent.AgentLost, 0)
		}
		x.send(result)
	})
}

// tellAgent does what has to precede SIGTERM.
func (x *execution) tellAgent(why cause, code int) (result report) {
	switch why {
	case succeeded:
		x.leaveAfterSuccess()
		if left := x.Command.Running(); left > 0 {
			x.Log(fmt.Sprintf("the command is done, but %d of its processes still run: ending them; "+
				"for a service, keep the command in the foreground", left))
		}
		return result
	case failed:
		if result = x.reportFailure(code); result.givesUp {
			return result
		}
	case departing:
		if _, err := x.burn(x.ctx, agent.Departs, 0); err != nil {
			x.Log("the agent did not answer, so only the operator can tell the other members to save: " +
				"check that the job goes on, and from which checkpoint")
		}
	case epochOver:
		// What the command prints after SIGTERM is no symptom.
		result.diagnosis = x.diagnose(0, time.Now())
	}
	x.Lifeline.Restarting()
	return result
}

// reportFailure burns the fuse for a command that has exited by itself.
func (x *execution) reportFailure(code int) (result report) {
	exitedAt, ctx := time.Now(), x.ctx
	isLast := !x.leftToOperator && x.counted.own >= x.Restarts
	if isLast {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, lastBurnTimeout)
		defer cancel()
	}
	// A server's exit with 0 reads like any other exit without a signal.
	failureCode := cmp.Or(code, 1)
	trigger := agent.CommandFailed
	if x.diagnose(failureCode, exitedAt).symptom == agent.LostPeer {
		trigger = agent.CommandLostPeer
	}
	first, err := x.burn(ctx, trigger, code)
	if err != nil && !isLast {
		return report{err: err}
	}
	// The burn does not wait for the last output, which may change the diagnosis.
	x.Command.AwaitOutput()
	found := x.diagnose(failureCode, exitedAt)
	result = report{diagnosis: found, burntFuse: first || err != nil}
	x.sendFailure(found, code, result.burntFuse)
	ended := fmt.Sprintf("the command ended with exit code %d", code)
	switch {
	case found.symptom == agent.LostPeer:
		x.Log(ended + " after it lost a peer: it starts again with the group")
	case !result.burntFuse:
		x.Log(ended + " after the fuse had burnt: it starts again with the group")
	case x.leftToOperator:
		x.Log(ended + ": the operator counts the failure")
	case !isLast:
		x.Log(fmt.Sprintf("%s: restart %d of %d, with the group", ended, x.counted.own+1, x.Restarts))
	default:
		result.givesUp = true
		if x.Restarts > 0 {
			x.Log(fmt.Sprintf("%s, after %d restarts: giving up", ended, x.Restarts))
		}
	}
	return result
}

func (x *execution) burn(ctx context.Context, trigger agent.Trigger, code int) (first bool, err error) {
	return x.Group.Burn(ctx, x.world.Epoch, agent.Signal{Trigger: trigger, Rank: x.world.Rank, ExitCode: code})
}

func (x *execution) diagnose(code int, at time.Time) diagnosis {
	seen := output{lastLines: x.Command.ErrorLines()}
	seen.tracebackAt, seen.traceback = x.Command.Traceback()
	found := x.diagnoseRanks(seen)
	if found.symptom == "" {
		found = diagnose(code, at, seen)
	}
	// A program names a killed worker in an exception, and a script only exits.
	if found.symptom == agent.Killed || found.symptom == agent.Exited || strings.Contains(found.lines, "Killed") {
		if line := x.Command.OutOfMemory(); line != "" {
			found.lines, found.decisive, found.summary = withLine(found.lines, line), line, withLine(line, found.summary)
		}
	}
	return found
}

func (x *execution) sendFailure(found diagnosis, code int, burntFuse bool) {
	x.Group.Report(agent.Failure{
		Epoch: x.world.Epoch, ExitCode: code, ErrorLines: found.lines, DecisiveLine: found.decisive, Symptom: found.symptom,
		AgeMilliseconds: time.Since(found.beganAt).Milliseconds(), BurntFuse: burntFuse, GiveUpAfter: x.GiveUpAfter,
		Summary: found.summary,
	})
}

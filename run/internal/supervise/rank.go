package supervise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/errorrow"
	"fusebox.dev/run/internal/rankwatch"
)

// maxErrorBytes is the agent's limit for error lines.
const maxErrorBytes = 1024

const abortCode = 128 + int(syscall.SIGABRT)

// Inspector looks at the processes behind a Command. process.Host describes its other methods.
type Inspector interface {
	// Ranks returns those of the latest start; nil if they have no probe.
	Ranks() *rankwatch.Run
	// OutOfMemory returns an error line if the kernel has killed a process for its memory since that start.
	OutOfMemory() string
	// LogStacks logs where the watched ranks are. The command must be about to end.
	LogStacks()
	Excerpt(traceback string) errorrow.Excerpt
	Abort() (at time.Time, found errorrow.Excerpt)
	RunsLauncher() bool
	Unwarned() int
}

// onRankFailure ends a command that may take long to notice, or may hide it.
func (x *execution) onRankFailure(failure rankwatch.Failure) {
	code := cmp.Or(failure.Code, 137)
	if x.Command.RunsLauncher() {
		// The workload's rules for exit codes are written for the launcher's.
		code = 1
	}
	before := x.state.cause
	if x.step(rankFailed(code)); before == none && x.state.cause == failed {
		x.Log(fmt.Sprintf("%v: the command has failed", failure))
	}
}

// checkRanksAtSuccess is called when the command has exited with 0.
func (x *execution) checkRanksAtSuccess() {
	x.ranks.AwaitLastWords()
	all := x.ranks.Failures()
	if at := slices.IndexFunc(all, func(failure rankwatch.Failure) bool { return failure.Counts }); at >= 0 {
		x.onRankFailure(all[at])
	} else if len(all) > 0 {
		x.Log(fmt.Sprintf("warning: %v, but the command has exited with 0, and so counts as done; "+
			"to restart after that, add the option --fail-with-rank", all[0]))
	}
}

// diagnoseRanks returns the first failure of a rank that is no victim, or else the first victim's.
func (x *execution) diagnoseRanks(seen output) (found diagnosis) {
	for _, failure := range x.ranks.Failures() {
		if !failure.Counts {
			continue
		}
		own, ended, aborted := seen, failure.String(), errorrow.Excerpt{}
		if failure.Error != "" {
			own = output{lastLines: x.Command.Excerpt(failure.Error)}
		} else if at, abort := x.Command.Abort(); abort.Lines != "" && (failure.Code == 0 || failure.Code == abortCode) {
			// A traceback beside an abort is a sibling's, or was caught.
			own, ended, aborted = output{tracebackAt: at, traceback: abort}, abort.Decisive, abort
		}
		next := diagnose(cmp.Or(failure.Code, 1), failure.At, own)
		if failure.Code == 0 && (next.symptom != agent.LostPeer || firstException(next.lines) != "") {
			// A watchdog's abort leaves no exception of Python, so such a one is a sibling's.
			if next.symptom != agent.Killed {
				next.summary = aborted.Summary()
			}
			next.symptom, next.decisive = agent.Killed, ended
		}
		if next.symptom == agent.Killed {
			next.lines = withLine(next.lines, x.Command.Excerpt(failure.String()).Lines)
			next.summary = withLine(next.summary, failure.String())
		}
		if next.symptom != agent.LostPeer {
			return next
		}
		found = cmp.Or(found, next)
	}
	return found
}

// withLine appends the line, and drops the first ones if it needs their room.
func withLine(lines, last string) string {
	for lines != "" && len(lines)+len(last) >= maxErrorBytes {
		_, lines, _ = strings.Cut(lines, "\n")
	}
	return strings.Trim(lines+"\n"+last, "\n")
}

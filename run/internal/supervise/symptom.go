package supervise

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/errorrow"
)

const (
	// exitLead dates a failure without a traceback back: a process's connections close before its parent learns of its
	// end.
	exitLead = 50 * time.Millisecond
	// wentOnTime is how long a command must have gone on after a traceback for a later exception to replace it.
	wentOnTime = 2 * time.Second
	// launcherWentOnTime replaces wentOnTime under torchrun, whose other workers fail after the first, and which ends
	// seconds later.
	launcherWentOnTime = 5 * time.Second
)

var (
	// exceptionLine is the last line of a Python traceback, also behind PyTorch's prefix.
	exceptionLine = regexp.MustCompile(`(?m)^(?:\[\w+\]: ?)*[\w.]*(?:Error|Exception|Interrupt)\b(?::.*)?$`)
	// launcherException only says that a launcher's child has ended.
	launcherException = regexp.MustCompile(`ChildFailedError|CalledProcessError|SignalException|ProcessExitedException`)
	// ncclResult looks like an exception, but is a row in the message of one, or of an abort.
	ncclResult = regexp.MustCompile(`^(?:\[\w+\]: ?)*nccl\w+Error`)
	// wrapped matches the line between an exception and another one that stands for the same error.
	wrapped = regexp.MustCompile(`was the direct cause of|terminated with the following error`)
	// socketError is Python's own exception for any socket or pipe.
	socketError = regexp.MustCompile(`\[Errno \d+\]|Connection(Reset|Aborted|Refused)Error|BrokenPipeError`)
	// peersFrame matches a frame of a library that connects ranks, libraryFrame one of any library, and socketCall a
	// line that uses a socket.
	peersFrame   = regexp.MustCompile(`torch/distributed|deepspeed/comm|horovod|mpi4py`)
	libraryFrame = regexp.MustCompile(`(site|dist)-packages/|python3[\d.]*/(http|urllib|multiprocessing|ssl|subprocess)`)
	socketCall   = regexp.MustCompile(`\.(connect|send|sendall|recv\w*)\(|/socket\.py`)
	// workerEnded matches what torchrun prints from the end of a worker until its own exit.
	workerEnded = regexp.MustCompile(`Sending process \d+ closing signal|failed \(exitcode: |exitcode +: `)
	// workerExitCode is negative for a signal. The last one in torchrun's summary is that of the root cause.
	workerExitCode = regexp.MustCompile(`exitcode *: (-?\d+)`)
	// ownSignals leaves out SIGABRT, SIGPIPE and SIGTERM, by which libraries and launchers end a victim.
	ownSignals = []syscall.Signal{syscall.SIGKILL, syscall.SIGSEGV, syscall.SIGBUS, syscall.SIGFPE, syscall.SIGILL}
)

// output is what a command has written to standard error.
type output struct {
	// traceback is the first recent one; tracebackAt is zero if there is none.
	tracebackAt          time.Time
	traceback, lastLines errorrow.Excerpt
}

// diagnosis is what one pod can tell about its command's failure.
type diagnosis struct {
	symptom agent.Symptom
	beganAt time.Time
	lines   string
	// decisive is the line by which the operator compares this failure with others.
	decisive string
	// summary has no text of the program, and so may leave the pod. Its first line says most.
	summary string
}

// diagnose reads the symptom of a command that has exited with that code at that time. The code is 0 for a command that
// still runs, and has got no signal yet.
func diagnose(code int, at time.Time, seen output) diagnosis {
	found := diagnosis{beganAt: at.Add(-exitLead), lines: seen.lastLines.Lines}
	if signal := endingSignal(code, found.lines); slices.Contains(ownSignals, signal) {
		// What a killed process has printed last differs from one time to the next.
		found.symptom, found.decisive = agent.Killed, "signal: "+signal.String()
		found.summary = fmt.Sprintf("a process was killed by signal %d", int(signal))
		return found
	}
	chosen, hasTraceback := seen.lastLines, !seen.tracebackAt.IsZero()
	if hasTraceback && !(code != 0 && wentOn(at, seen)) {
		found.beganAt, chosen = seen.tracebackAt, seen.traceback
	}
	processEnded := code != 0 || workerEnded.MatchString(seen.lastLines.Lines)
	exception := firstException(chosen.Lines)
	chosen.Decisive = cmp.Or(chosen.Decisive, exception, chosen.Lines[strings.LastIndex(chosen.Lines, "\n")+1:])
	found.lines, found.decisive, found.summary = chosen.Lines, chosen.Decisive, chosen.Summary()
	switch {
	case !hasTraceback && !processEnded:
	case isVictim(exception, found.lines):
		found.symptom = agent.LostPeer
	case !processEnded:
		found.symptom = agent.Printed
	case exception != "" || strings.Contains(found.lines, errorrow.UncaughtHeader):
		found.symptom = agent.Raised
	default:
		found.symptom = agent.Exited
	}
	return found
}

// isVictim returns whether the first decisive row of the error only shows a lost peer. The exception may be empty.
func isVictim(exception, lines string) bool {
	frames, below, _ := strings.Cut(lines, exception)
	if socketError.MatchString(exception) && strings.Contains(frames, `File "`) && !peersFrame.MatchString(frames) &&
		(libraryFrame.MatchString(frames) || !socketCall.MatchString(frames)) {
		return false
	}
	rows := exception
	// Otherwise the rows below may be those of another rank.
	if exception == "" || errorrow.IsExplainedBelow(exception) {
		rows += below
	}
	for row := range strings.Lines(rows) {
		if end, victim := errorrow.Decides(row); end > 0 {
			return victim
		}
	}
	next := firstException(below)
	between, _, _ := strings.Cut(below, next)
	return wrapped.MatchString(between) && isVictim(next, below)
}

// endingSignal returns the signal that has ended the command, or torchrun's worker. Without one, it is no valid signal.
func endingSignal(code int, lastLines string) syscall.Signal {
	signal := code - 128
	if codes := workerExitCode.FindAllStringSubmatch(lastLines, -1); codes != nil && signal < 0 {
		workerCode, _ := strconv.Atoi(codes[len(codes)-1][1])
		signal = -workerCode
	}
	return syscall.Signal(signal)
}

// wentOn returns whether the command survived its first traceback, and has ended with another exception.
func wentOn(at time.Time, seen output) bool {
	all, least := exceptions(seen.lastLines.Lines), wentOnTime
	if workerEnded.MatchString(seen.lastLines.Lines) {
		least = launcherWentOnTime
	}
	return at.Sub(seen.tracebackAt) >= least && len(all) > 0 && !strings.Contains(seen.traceback.Lines, all[len(all)-1])
}

func firstException(lines string) string {
	if all := exceptions(lines); len(all) > 0 {
		return all[0]
	}
	return ""
}

func exceptions(lines string) []string {
	return slices.DeleteFunc(exceptionLine.FindAllString(lines, -1), func(line string) bool {
		return launcherException.MatchString(line) || ncclResult.MatchString(line)
	})
}

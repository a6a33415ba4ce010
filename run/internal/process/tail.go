package process

import (
	"errors"
	"math"
	"os"
	"sync"
	"syscall"
	"time"

	"fusebox.dev/run/internal/errorrow"
)

const (
	// drainTimeout limits the wait for a reader of standard error, or for a process that still holds the pipe.
	drainTimeout = 5 * time.Second
	// lastOutputTimeout is enough to read what an ended command has written, while its other processes hold the pipe.
	lastOutputTimeout = 50 * time.Millisecond
)

// tail copies a command's standard error to this process's own, unchanged, and keeps its end as a terminal shows it.
// Its memory is bounded, whatever the command prints.
type tail struct {
	mutex      sync.Mutex
	screen     screen
	tracebacks tracebacks
	lastOutput time.Time
	drained    chan struct{}
}

// startTail returns a tail, and the pipe that feeds it. The caller closes the pipe.
func startTail() (*tail, *os.File, error) {
	from, to, err := os.Pipe()
	if err != nil {
		return nil, nil, err
	}
	// A write to a broken pipe on descriptor 2 would end this process. On a copy it only fails.
	syscall.ForkLock.RLock()
	own, err := syscall.Dup(2)
	syscall.CloseOnExec(own)
	syscall.ForkLock.RUnlock()
	if err != nil {
		from.Close()
		to.Close()
		return nil, nil, err
	}
	t := &tail{drained: make(chan struct{})}
	go t.copy(from, os.NewFile(uintptr(own), "stderr"))
	return t, to, nil
}

func (t *tail) copy(from, to *os.File) {
	defer close(t.drained)
	defer from.Close()
	defer to.Close()
	buffer := make([]byte, 64<<10)
	for {
		n, err := from.Read(buffer)
		if err != nil {
			// The last line may lack its line break.
			t.add([]byte("\n"), t.lastOutput)
			return
		}
		t.add(buffer[:n], time.Now())
		// Closing the pipe passes a broken pipe on to the command. A full disk must not end it.
		if _, err := to.Write(buffer[:n]); errors.Is(err, syscall.EPIPE) {
			return
		}
	}
}

// drain returns once all output of an ended command is passed on.
func (t *tail) drain(timeout time.Duration) {
	select {
	case <-t.drained:
	case <-time.After(timeout):
	}
}

func (t *tail) add(output []byte, now time.Time) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.lastOutput = now
	t.screen.write(output, func(row int64, text, ending []byte) { t.tracebacks.onRow(&t.screen, row, text, ending, now) })
}

// traceback returns the first recent traceback, since a launcher adds one of its own. at is zero if there is none.
func (t *tail) traceback(count int, now time.Time) (time.Time, errorrow.Excerpt) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	at, found := t.tracebacks.firstRecent(now)
	if found == nil {
		return time.Time{}, errorrow.Excerpt{}
	}
	cause, important := found, found.important()
	if found.isLaunchers() {
		cause, important = t.tracebacks.explaining(found.at)
	}
	return at, cause.with(excerpt(important, found.last, count))
}

// abort is like traceback, but passes over the tracebacks of Python.
func (t *tail) abort(count int, now time.Time) (time.Time, errorrow.Excerpt) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if found := t.tracebacks.firstAbort(now); found != nil {
		return found.at, found.with(excerpt(found.important(), found.last, count))
	}
	return time.Time{}, errorrow.Excerpt{}
}

// lines returns the last lines, and before them the exception that they follow.
func (t *tail) lines(count int) errorrow.Excerpt {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	cause, important := t.tracebacks.explaining(t.lastOutput)
	last := t.screen.lines(screenRows, math.MaxInt64)
	return cause.with(excerpt(important, last, count))
}

// Excerpt returns the error lines for a traceback that did not come through standard error.
func (h *Host) Excerpt(traceback string) errorrow.Excerpt {
	alone := &tail{}
	alone.add([]byte(traceback+"\n"), time.Now())
	return alone.lines(h.KeptErrorLines)
}

// outputIsMerged is whether standard output and standard error are one file, as after 2>&1.
func outputIsMerged() bool {
	output, _ := os.Stdout.Stat()
	errorOutput, _ := os.Stderr.Stat()
	return os.SameFile(output, errorOutput)
}

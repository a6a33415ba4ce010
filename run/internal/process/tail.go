package process

import (
	"bytes"
	"errors"
	"os"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	tailBytes = 1024
	// drainTimeout limits the wait for a reader of standard error, or for a process that still holds the pipe.
	drainTimeout = 5 * time.Second
	// lastOutputTimeout is enough to read what an ended command has written, while its other processes hold the pipe.
	lastOutputTimeout = 50 * time.Millisecond
	// tracebackPrintTime is the time within which a traceback is printed.
	tracebackPrintTime = 250 * time.Millisecond
	// tracebackMaxAge is how long a process, or its launcher, may take to end after its traceback.
	tracebackMaxAge = 10 * time.Second
)

var tracebackHeader = []byte("Traceback (most recent call last)")

var colours = regexp.MustCompile("\x1b\\[[0-9;?]*[A-Za-z]")

// tail copies a command's standard error to this process's own, unchanged, and keeps its end.
type tail struct {
	mutex   sync.Mutex
	end     []byte
	drained chan struct{}
	// tracebacks are those of the last tracebackMaxAge, oldest first.
	tracebacks []traceback
}

// traceback is a Python error in the output.
type traceback struct {
	at time.Time
	// end is the end of the output when the traceback was complete.
	end string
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
	t.end = append(t.end, output[max(0, len(output)-tailBytes):]...)
	t.end = t.end[:copy(t.end, t.end[max(0, len(t.end)-tailBytes):])]
	t.dropOldTracebacks(now)
	if last := len(t.tracebacks) - 1; last >= 0 && now.Sub(t.tracebacks[last].at) < tracebackPrintTime {
		t.tracebacks[last].end = string(t.end)
	} else if bytes.Contains(output, tracebackHeader) {
		t.tracebacks = append(t.tracebacks, traceback{now, string(t.end)})
	}
}

func (t *tail) dropOldTracebacks(now time.Time) {
	for len(t.tracebacks) > 0 && now.Sub(t.tracebacks[0].at) > tracebackMaxAge {
		t.tracebacks = t.tracebacks[1:]
	}
}

// traceback returns the first recent traceback, since a launcher adds one of its own. at is zero if there is none.
func (t *tail) traceback(count int, now time.Time) (at time.Time, lines string) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.dropOldTracebacks(now); len(t.tracebacks) == 0 {
		return time.Time{}, ""
	}
	return t.tracebacks[0].at, lastLines(t.tracebacks[0].end, count)
}

func (t *tail) lines(count int) string {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	return lastLines(string(t.end), count)
}

func lastLines(text string, count int) string {
	lines := strings.FieldsFunc(colours.ReplaceAllString(text, ""), func(r rune) bool { return r == '\n' || r == '\r' })
	return strings.Join(lines[max(0, len(lines)-count):], "\n")
}

// outputIsMerged is whether standard output and standard error are one file, as after 2>&1.
func outputIsMerged() bool {
	output, _ := os.Stdout.Stat()
	errorOutput, _ := os.Stderr.Stat()
	return os.SameFile(output, errorOutput)
}

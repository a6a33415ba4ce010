package process

import (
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
	// drainPatience limits the wait for a reader of standard error, or for a process that still holds the pipe.
	drainPatience = 5 * time.Second
)

var colours = regexp.MustCompile("\x1b\\[[0-9;?]*[A-Za-z]")

// tail copies a command's standard error to this process's own, unchanged, and keeps its end.
type tail struct {
	mutex   sync.Mutex
	end     []byte
	drained chan struct{}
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
		t.mutex.Lock()
		t.end = append(t.end, buffer[max(0, n-tailBytes):n]...)
		t.end = t.end[:copy(t.end, t.end[max(0, len(t.end)-tailBytes):])]
		t.mutex.Unlock()
		// Closing the pipe passes a broken pipe on to the command. A full disk must not end it.
		if _, err := to.Write(buffer[:n]); errors.Is(err, syscall.EPIPE) {
			return
		}
	}
}

// drain returns once all output of an ended command is passed on.
func (t *tail) drain() {
	select {
	case <-t.drained:
	case <-time.After(drainPatience):
	}
}

func (t *tail) lines(count int) string {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	lines := strings.FieldsFunc(colours.ReplaceAllString(string(t.end), ""), func(r rune) bool { return r == '\n' || r == '\r' })
	return strings.Join(lines[max(0, len(lines)-count):], "\n")
}

// outputIsMerged is whether standard output and standard error are one file, as after 2>&1.
func outputIsMerged() bool {
	output, _ := os.Stdout.Stat()
	errorOutput, _ := os.Stderr.Stat()
	return os.SameFile(output, errorOutput)
}

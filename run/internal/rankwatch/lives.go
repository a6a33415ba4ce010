package rankwatch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"fusebox.dev/run/internal/process"
)

const (
	maxMessageBytes = 128 << 10
	maxSignal       = 64
	// modeBeforeExit is the mode of a rank's file until exit() replaces it by its status.
	modeBeforeExit = 0o400
	// lastWordsTime is how long the end of a command waits for the messages of ranks that have ended before it.
	lastWordsTime = time.Second
	// fileSuffix ends the name of the file that a rank makes when it joins, and that follow removes.
	fileSuffix = ".runs"
)

// The states that life.py reports.
const (
	// ended is a rank that has ended normally, after which nothing is a failure.
	ended = "ended"
	// joined is a rank on which others depend.
	joined = "joined"
	// left is one that its parent may end with SIGTERM, because it has left its group, or is a daemon.
	left = "left"
	// exits is one whose main module has ended with an unknown exit code.
	exits = "exits"
	// failed is one whose main module has ended with an exception, or with an exit code other than 0.
	failed = "failed"
)

// Failure is the end of a rank that did not end normally.
type Failure struct {
	Rank, PID int
	// Code is 128 + n after signal n, and 0 after an unknown signal.
	Code int
	// Error is the traceback of the exception that has ended it.
	Error string
	At    time.Time `json:"-"`
	// Counts is whether the command has failed with it.
	Counts bool `json:"-"`
}

func (f Failure) String() string {
	how := fmt.Sprintf("ended with exit code %d", f.Code)
	switch {
	case f.Error != "":
		how = "raised an exception"
	case f.Code == 0:
		how = "was killed by a signal"
	case f.Code > 128 && f.Code <= 128+maxSignal:
		how = fmt.Sprintf("was killed by signal %d", f.Code-128)
	}
	return fmt.Sprintf("rank %d (process %d) %s", f.Rank, f.PID, how)
}

// Lives follows how ranks end. It is safe for concurrent use.
type Lives struct {
	folder string
	counts func(pid int) bool
	run    atomic.Pointer[Run]
}

// Run is the ranks of one run of the command. A nil Run has none.
type Run struct {
	// Command is the pid of the command's first process.
	Command  atomic.Int32
	folder   string
	first    chan Failure
	open     atomic.Int32
	mutex    sync.Mutex
	failures []Failure
}

// BeginRun is called before each start of the command.
func (l *Lives) BeginRun() *Run {
	run := &Run{folder: l.folder, first: make(chan Failure, 1)}
	l.run.Store(run)
	return run
}

// Failed receives a failure that counts.
func (r *Run) Failed() <-chan Failure {
	if r == nil {
		return nil
	}
	return r.first
}

// Failures returns those so far, oldest first.
func (r *Run) Failures() []Failure {
	if r == nil {
		return nil
	}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	return slices.Clone(r.failures)
}

// AwaitLastWords returns when the end of every rank is judged, or soon if one lives on.
func (r *Run) AwaitLastWords() {
	if r == nil {
		return
	}
	ctx, done := context.WithTimeout(context.Background(), lastWordsTime)
	// On a stuck disk, reading the folder blocks, so the caller does not read it itself.
	go func() {
		for ctx.Err() == nil && r.hasUnjudgedRank() {
			time.Sleep(time.Millisecond)
		}
		done()
	}()
	<-ctx.Done()
}

// hasUnjudgedRank also knows of a rank whose connection is not yet accepted, by its file. follow counts a connection
// before it removes the file, so the files are read first.
func (r *Run) hasUnjudgedRank() bool {
	files, _ := fs.Glob(os.DirFS(r.folder), "*"+fileSuffix)
	return len(files) > 0 || r.open.Load() > 0
}

func (r *Run) add(failure Failure) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if len(r.failures) < maxConnections {
		r.failures = append(r.failures, failure)
	}
	if failure.Counts && len(r.first) == 0 {
		r.first <- failure
	}
}

// follow reads one rank's messages. Each adds its fields to those of the earlier ones.
func (l *Lives) follow(_ int, conn net.Conn) {
	defer conn.Close()
	run := l.run.Load()
	if run == nil {
		return
	}
	run.open.Add(1)
	defer run.open.Add(-1)
	var rank struct {
		Failure
		State string
	}
	answered := false
	for packet := make([]byte, maxMessageBytes); rank.State != failed; {
		n, err := conn.Read(packet)
		if errors.Is(err, syscall.ECONNRESET) {
			// The rank has left the byte below unread. Its last messages follow this error.
			continue
		}
		if err != nil || json.Unmarshal(packet[:n], &rank) != nil {
			break
		}
		if !answered {
			answer := []byte{0}
			if answered, rank.Counts = true, l.counts(rank.PID); rank.Counts {
				answer[0] = 1
			}
			conn.Write(answer)
		}
	}
	end, path := process.EndOf(rank.PID), fmt.Sprintf("%s/%d%s", l.folder, rank.PID, fileSuffix)
	record, err := os.Stat(path)
	if os.Remove(path); err != nil {
		// Its torchrun has removed the file, and starts the rank again.
		return
	}
	rank.At = time.Now()
	if rank.State == failed {
		run.add(rank.Failure)
		return
	}
	// This program reaps the command itself, and so learns its exact exit code.
	if code, fails := judge(rank.State, record.Mode(), end); fails && rank.PID != int(run.Command.Load()) {
		rank.Code = code
		run.add(rank.Failure)
	}
}

// judge takes positive evidence. A process that is gone without a message, and without a call of exit(), was killed.
func judge(state string, recorded os.FileMode, end process.End) (code int, fails bool) {
	switch {
	case state == ended:
		return 0, false
	case recorded != modeBeforeExit:
		code = int(recorded & 0xff)
		return code, code != 0
	case state == left:
		return end.Code, end.Code != 0 && end.Code != 128+int(syscall.SIGTERM)
	}
	return end.Code, state == joined && (end.Code != 0 || end.Reaped)
}

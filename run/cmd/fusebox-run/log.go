package main

import (
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"fusebox.dev/run/internal/bounded"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/supervise"
)

// flushTimeout is how long the end of this program waits for its log, and for its disk.
const flushTimeout = 2 * time.Second

var (
	// logQueue keeps a full pipe from delaying a signal or a lease.
	logQueue     = bounded.NewQueue()
	droppedLines atomic.Int64
)

func log(line string) {
	text, dropped := "fusebox-run: "+line+"\n", droppedLines.Swap(0)
	if dropped > 0 {
		text = fmt.Sprintf("fusebox-run: the log was not read, so %d lines were dropped; check its reader\n%s", dropped, text)
	}
	if !logQueue.Do(func() { os.Stderr.WriteString(text) }) {
		droppedLines.Add(dropped + 1)
	}
}

func logFailure(err error) int {
	log(err.Error())
	return supervise.ExitCode(err)
}

// become replaces this program with the command. It returns an exit code only if that fails.
func become(file string, words, environment []string) int {
	logQueue.Flush(flushTimeout)
	return logFailure(process.Exec(file, words, environment))
}

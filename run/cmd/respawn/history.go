package main

import (
	"time"

	"fusebox.dev/run/internal/backoff"
)

// The agent chooses these exit codes itself, in its class Main. Keep both lists alike.
const (
	exitTerminated = 0
	exitFailed     = 1
	exitUsage      = 2
	exitRestartPod = 88
)

const (
	// An agent that dies within shortRun in maxShortRuns starts in a row cannot start. Its container then ends, because
	// only that shows in the pod's status. On a node that is short of CPU, a start alone takes over 10 s.
	shortRun     = 30 * time.Second
	maxShortRuns = 5

	firstDelay = 200 * time.Millisecond
	// With jitter and the agent's start, longestDelay fits into the 10 s that patient settings wait at least.
	longestDelay = 3 * time.Second
)

// isDeliberate returns whether the exit code is meant for the kubelet. Any other code is a death, such as that of a
// signal, or the JVM's 3 for a full heap.
func isDeliberate(code int) bool {
	return code == exitTerminated || code == exitFailed || code == exitUsage || code == exitRestartPod
}

// history remembers the agent's deaths, and decides about its next start. It reads no clock.
type history struct {
	delays    backoff.Backoff
	shortRuns int
}

func newHistory() *history {
	return &history{delays: backoff.Backoff{Initial: firstDelay, Max: longestDelay}}
}

// afterDeath takes the length of the run that has ended. It returns whether the agent starts again, and after what time.
func (h *history) afterDeath(ran time.Duration) (delay time.Duration, again bool) {
	h.shortRuns++
	if ran >= shortRun {
		h.shortRuns = 0
		h.delays.Reset()
	}
	return h.delays.Next(), h.shortRuns < maxShortRuns
}

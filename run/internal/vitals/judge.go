// Package vitals tells from the kernel's counters whether a command's processes do any work.
package vitals

import (
	"cmp"
	"maps"
	"time"
)

// The rates, per second, above which a counter is a sign of life.
const (
	byteRate = 100_000
	busyRate = 0.25
	wakeRate = 1
)

// shortestTurn separates work from polling. On a busy node, a thread that only polls is often in the run queue too, but
// it gives the processor back at once.
const shortestTurn = 200 * time.Microsecond

// Sign is a kind of sign of life, by the name that the agent knows.
type Sign string

// A probe sees the first three signs, and the kernel shows the others. Child is a process that was started, or an
// awaited one that advances. Unknown stands for missing counters.
const (
	MainThread Sign = "mainThread"
	Save       Sign = "save"
	Debugger   Sign = "debugger"
	Child      Sign = "newProcess"
	HeldThread Sign = "heldThread"
	Network    Sign = "network"
	Files      Sign = "files"
	Processor  Sign = "processor"
	Wakes      Sign = "wakes"
	Unknown    Sign = "unknown"
)

// Role says which counters of a process show work.
type Role int

const (
	// Bystander is outside all ranks, like a launcher or a monitor. Such processes poll, and start others, in a hang too.
	Bystander Role = iota
	// Waiter is a rank that waits for others, or its descendant. A wait for a GPU spins, so its processor time says nothing.
	Waiter
	// Helper is a descendant of another rank, a rank that polls for a lock, or any process before the first rank.
	Helper
	// Worker is a rank in its own code. The wakes of its main thread count too.
	Worker
)

// Snapshot is the counters at one time.
type Snapshot struct {
	At        time.Time
	Processes map[int]Process
	// NetworkBytes leaves out the traffic of agents and stores.
	NetworkBytes int64
	// Missing names a file that the kernel does not show.
	Missing string
}

// Process is the counters of one process. Those that its role does not need are empty.
type Process struct {
	Role         Role
	Bytes, Wakes int64
	// ChildFaults changes when a child ends, also one that no snapshot has seen.
	ChildFaults int64
	Ran         time.Duration
	Threads     map[int]Thread
	// Awaited is whether a rank waits for this process, or for its ancestor. Then any data that it moves shows work.
	Awaited bool
	// Connections has the bytes of each TCP connection of an awaited process.
	Connections map[string]int64

	parent int
}

// Thread is the scheduler's counters of one thread.
type Thread struct {
	// State is the letter in /proc, or 0 if it was not read.
	State       byte
	Ran, Queued time.Duration
	Turns       int64
}

type counter struct {
	sign            Sign
	process, thread int
}

// Judge follows one pause. Each counter fills a leaky bucket that drains at the counter's rate, and an overflow is a sign
// of life. Unlike an average over a window, that ends as soon as the work does. The zero value is ready for use.
type Judge struct {
	last    Snapshot
	aliveAt time.Time
	// levels are in seconds of the counter's rate.
	levels map[counter]float64
}

// A bucket holds a quarter of the lifeless time, within these seconds, so that the rare bursts of a logger or of a
// scrape of metrics do not hide a hang.
const smallestBucket, largestBucket = 1.0, 10.0

// SignOfLife compares a snapshot with the previous one, and returns a sign of life or "".
func (j *Judge) SignOfLife(next Snapshot) (sign Sign) {
	if next.Missing != "" {
		sign = Unknown
	}
	last, levels := j.last, j.levels
	j.last, j.levels = next, map[counter]float64{}
	if last.At.IsZero() {
		j.aliveAt = next.At
		return sign
	}
	sign = cmp.Or(sign, event(last, next))
	size := min(max(smallestBucket, next.At.Sub(j.aliveAt).Seconds()/4), largestBucket)
	for key, added := range growth(last, next) {
		level := max(0, levels[key]+added-next.At.Sub(last.At).Seconds())
		if level > max(size, levels[key]) {
			sign, level = cmp.Or(sign, key.sign), smallestBucket
		}
		j.levels[key] = level
	}
	if sign != "" {
		j.aliveAt = next.At
	}
	return sign
}

// event finds a process that was started, an awaited one that has moved data, or a thread that is held up by a disk, a
// debugger or a lack of processors.
func event(last, next Snapshot) Sign {
	for pid, now := range next.Processes {
		before, known := last.Processes[pid]
		if now.Role != Bystander && (!known || now.ChildFaults != before.ChildFaults) {
			return Child
		}
		if now.Awaited && before.Awaited && (now.Bytes != before.Bytes || !maps.Equal(now.Connections, before.Connections)) {
			return Child
		}
		for id, thread := range now.Threads {
			earlier := before.Threads[id]
			starves := thread.State == 'R' && thread.Turns == earlier.Turns
			if thread.State == earlier.State && (thread.State == 'D' || thread.State == 't' || starves) {
				return HeldThread
			}
		}
	}
	return ""
}

// growth returns what each counter has gained, in seconds of its rate.
func growth(last, next Snapshot) map[counter]float64 {
	grown := map[counter]float64{{sign: Network}: float64(next.NetworkBytes-last.NetworkBytes) / byteRate}
	for pid, now := range next.Processes {
		before, known := last.Processes[pid]
		grown[counter{Files, pid, 0}] = float64(now.Bytes-before.Bytes) / byteRate
		if known && now.Role != before.Role {
			continue
		}
		grown[counter{Wakes, pid, 0}] = float64(now.Wakes-before.Wakes) / wakeRate
		grown[counter{Processor, pid, 0}] = (now.Ran - before.Ran).Seconds() / busyRate
		for id, thread := range now.Threads {
			grown[counter{Processor, pid, id}] = thread.busySince(before.Threads[id]).Seconds() / busyRate
		}
	}
	return grown
}

func (t Thread) busySince(before Thread) time.Duration {
	ran := t.Ran - before.Ran
	if ran < time.Duration(t.Turns-before.Turns)*shortestTurn {
		return ran
	}
	return ran + t.Queued - before.Queued
}

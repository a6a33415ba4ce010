// Package saving decides whether a command is in the middle of a save, from the files that it writes and from what its
// ranks say. It has no clock and no I/O.
package saving

import (
	"slices"
	"time"
)

const (
	// gapTime is how long a save may show no sign, as between two files, or before its final rename.
	gapTime = 2 * time.Second
	// bulkBytes is how much a file of an unknown kind must grow to be a save. A log grows less within gapTime.
	bulkBytes = 64 << 10
)

// Look is what a command does at one time.
type Look struct {
	// Files are no logs.
	Files []File
	// Working has the pids of the watched ranks that wait for no peer. Saving has those of them that are in a save.
	Working, Saving []int
	// Launchers has the pids of programs such as torchrun, which end all their ranks when one of them fails.
	Launchers []int
	// DiesOfSIGTERM is whether the command's programs are known to have no handler for that signal.
	DiesOfSIGTERM bool
}

// Watch follows the save that is under way at its first look.
type Watch struct {
	// Latest is the last look that has shown a save.
	Latest Look
	// Over is whether the save has ended, or there was none.
	Over bool

	// busyAt is the time of Latest.
	busyAt time.Time
	// open has the size of each open file when it was first seen, and closed the files that have been open.
	open   map[string]int64
	closed map[string]bool
	// repeats is whether a file is written a second time. The command then saves again and again, so a gap is an end.
	repeats bool
	// savers is the last Look.Saving that was not empty.
	savers []int
}

// HasSeenSave returns whether a look has shown a save.
func (w *Watch) HasSeenSave() bool { return !w.busyAt.IsZero() }

// See takes the next look.
func (w *Watch) See(look Look, now time.Time) {
	if len(look.Saving) > 0 {
		w.savers = look.Saving
	}
	if w.writes(look.Files) || len(look.Saving) > 0 {
		w.Latest, w.busyAt = look, now
		return
	}
	// A rank that has ended, or waits for a lost peer, writes no further file.
	saversStand := w.savers != nil && !slices.ContainsFunc(w.savers, func(pid int) bool { return slices.Contains(look.Working, pid) })
	w.Over = w.Over || !w.HasSeenSave() || w.repeats || saversStand || now.Sub(w.busyAt) >= gapTime
}

func (w *Watch) writes(files []File) (busy bool) {
	open := map[string]int64{}
	for _, file := range files {
		firstSize, known := w.open[file.Path]
		switch {
		case file.Stuck:
			busy = true
		case known:
			busy = busy || file.Size-firstSize >= bulkBytes
		default:
			busy, firstSize, known = busy || file.Idle < gapTime, file.Size, true
			w.repeats = w.repeats || w.closed[file.Path] && !file.Stream
		}
		if busy = busy || file.isCheckpoint(); known {
			open[file.Path] = firstSize
		}
	}
	if w.closed == nil {
		w.closed = map[string]bool{}
	}
	for path := range w.open {
		_, stays := open[path]
		w.closed[path] = !stays
	}
	w.open = open
	return busy
}

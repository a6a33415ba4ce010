package rankwatch

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
)

// silenceLimit is how long a probe may send nothing. After that its process is stopped, or native code holds the GIL.
const silenceLimit = 1500 * time.Millisecond

// table holds the latest report of each probe. It is safe for concurrent use.
type table struct {
	// stateOf is process.State.
	stateOf func(pid int) (alive, stopped bool)
	log     func(string)
	// changed is signalled when a process appears, or changes its state.
	changed chan struct{}

	mutex    sync.Mutex
	reports  map[int]report
	lastLine string
}

type report struct {
	agent.Rank
	at time.Time
}

func newTable(stateOf func(int) (bool, bool), log func(string)) *table {
	return &table{stateOf: stateOf, log: log, changed: make(chan struct{}, 1), reports: map[int]report{}}
}

func (t *table) put(id int, rank agent.Rank, now time.Time) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.reports[id].State != rank.State {
		select {
		case t.changed <- struct{}{}:
		default:
		}
	}
	t.reports[id] = report{rank, now}
}

func (t *table) remove(id int) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	delete(t.reports, id)
}

// logOnce leaves out a repeated line, since all ranks of a pod usually meet the same error.
func (t *table) logOnce(line string) {
	t.mutex.Lock()
	isNew := line != t.lastLine
	t.lastLine = line
	t.mutex.Unlock()
	if isNew {
		t.log(line)
	}
}

// ranks returns the living processes by rank, with their times counted back from now.
func (t *table) ranks(now time.Time) (ranks []agent.Rank) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	for _, latest := range t.reports {
		age := max(0, now.Sub(latest.at))
		rank := aged(latest.Rank, age.Milliseconds())
		if age >= silenceLimit {
			// A child that native code has forked keeps the connection of a dead process open.
			alive, stopped := t.stateOf(rank.PID)
			if !alive {
				continue
			}
			rank = silenced(rank, stopped)
		}
		ranks = append(ranks, rank)
	}
	slices.SortFunc(ranks, func(a, b agent.Rank) int { return cmp.Or(a.Rank-b.Rank, a.PID-b.PID) })
	return ranks
}

// Waits returns whether the process waits for other ranks.
func (t *table) Waits(pid int) bool {
	return slices.ContainsFunc(t.ranks(time.Now()), func(rank agent.Rank) bool {
		return rank.PID == pid && rank.State == "waiting"
	})
}

func aged(rank agent.Rank, milliseconds int64) agent.Rank {
	rank.Groups = slices.Clone(rank.Groups)
	for i := range rank.Groups {
		rank.Groups[i].StillMilliseconds += milliseconds
	}
	if rank.MainStillMilliseconds > 0 {
		rank.MainStillMilliseconds += milliseconds
	}
	return rank
}

// silenced drops what may have changed since the last report.
func silenced(last agent.Rank, stopped bool) agent.Rank {
	if last.State == "joining" {
		// Some releases of PyTorch hold the GIL while they connect to the store.
		return last
	}
	rank := agent.Rank{Rank: last.Rank, WorldSize: last.WorldSize, PID: last.PID, State: "silent", Groups: last.Groups}
	if stopped {
		rank.State = "stopped"
	}
	return rank
}

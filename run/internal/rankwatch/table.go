package rankwatch

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/vitals"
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

	mutex     sync.Mutex
	reports   map[int]report
	questions map[int]*question
	stores    []vitals.Store
	lastLine  string
}

// report is a probe's message. The agent gets only its Rank.
type report struct {
	agent.Rank
	// QuietMilliseconds is the time since the main thread or one of its operations has moved.
	QuietMilliseconds int64
	// Excuse is set while the main thread saves, or is in a debugger.
	Excuse vitals.Sign
	// Sight is what the probe can read; empty in the rendezvous.
	Sight string
	// PollsLock is whether it waits for a lock file.
	PollsLock bool
	// AwaitsThread is whether it waits for the result of another thread.
	AwaitsThread bool
	// HasLeft is whether the rank has destroyed its process groups.
	HasLeft bool
	// Thread is the probe's own.
	Thread int
	// Stack is empty outside a pause.
	Stack string
	Dump  dump

	at        time.Time
	ancestors []int
}

func newTable(stateOf func(int) (bool, bool), log func(string)) *table {
	return &table{
		stateOf: stateOf, log: log, changed: make(chan struct{}, 1), reports: map[int]report{}, questions: map[int]*question{},
	}
}

func (t *table) put(id int, latest report, now time.Time) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.reports[id].State != latest.State {
		select {
		case t.changed <- struct{}{}:
		default:
		}
	}
	latest.at = now
	t.reports[id] = latest
}

func (t *table) remove(id int) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	delete(t.reports, id)
	delete(t.questions, id)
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

// current returns the living processes by rank, with their times counted back from now.
func (t *table) current(now time.Time) (reports []report) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	for _, latest := range t.reports {
		if latest.HasLeft && t.isSuperseded(latest.Rank) {
			continue
		}
		age := max(0, now.Sub(latest.at))
		latest.Rank = aged(latest.Rank, age.Milliseconds())
		if age >= silenceLimit {
			// A child that native code has forked keeps the connection of a dead process open.
			alive, stopped := t.stateOf(latest.PID)
			if !alive {
				continue
			}
			latest.Rank, latest.Stack = silenced(latest.Rank, stopped), ""
		}
		reports = append(reports, latest)
	}
	slices.SortFunc(reports, func(a, b report) int { return cmp.Or(a.Rank.Rank-b.Rank.Rank, a.PID-b.PID) })
	return reports
}

// isSuperseded returns whether other processes have formed a new group since that rank has left its own.
func (t *table) isSuperseded(former agent.Rank) bool {
	for _, other := range t.reports {
		if !other.HasLeft && other.WorldSize > 0 && (other.Rank.Rank == former.Rank || other.WorldSize != former.WorldSize) {
			return true
		}
	}
	return false
}

func ranksOf(reports []report) (ranks []agent.Rank) {
	for _, each := range reports {
		ranks = append(ranks, each.Rank)
	}
	return ranks
}

// Waits returns whether the process waits for other ranks.
func (t *table) Waits(pid int) bool {
	return slices.ContainsFunc(t.current(time.Now()), func(rank report) bool {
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
	if rank.Work.Collectives > 0 {
		rank.Work.StillMilliseconds += milliseconds
	}
	return rank
}

// silenced drops what may have changed since the last report.
func silenced(last agent.Rank, stopped bool) agent.Rank {
	if last.State == "joining" {
		// Some releases of PyTorch hold the GIL while they connect to the store.
		return last
	}
	rank := agent.Rank{
		Rank: last.Rank, WorldSize: last.WorldSize, PID: last.PID, State: "silent", Groups: last.Groups, Work: last.Work,
	}
	if rank.TimeoutMilliseconds = last.TimeoutMilliseconds; stopped {
		rank.State = "stopped"
	}
	return rank
}

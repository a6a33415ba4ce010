package rankwatch

import (
	"cmp"
	"maps"
	"net"
	"sync"
	"time"

	"fusebox.dev/run/internal/vitals"
)

// answerTime is how long a question waits for a probe. Native code may hold the GIL for any time.
const answerTime = 250 * time.Millisecond

// The answers of signs.py. The third is "works".
const saves, waits = "saves", "waits"

// question asks one probe what its main thread does now. A report would miss a save that has just begun.
type question struct {
	conn    net.Conn
	answers chan answer
	// latest is zero until the first answer.
	latest answer
}

type answer struct {
	pid      int
	activity string
}

// AskForSaves returns the pids of the ranks that wait for no peer, and of those among them that are in a save. A rank
// that does not answer still does what it last said. Only one call may run at a time.
func (t *table) AskForSaves() (working, saving []int) {
	t.mutex.Lock()
	questions, reports := maps.Clone(t.questions), maps.Clone(t.reports)
	t.mutex.Unlock()
	var asking sync.WaitGroup
	for id, each := range questions {
		if reports[id].State != "joining" {
			asking.Go(each.ask)
		}
	}
	asking.Wait()
	for id, each := range questions {
		said, reported := each.latest, reports[id]
		pid := cmp.Or(said.pid, reported.PID)
		alive, stopped := t.stateOf(pid)
		if !alive || stopped || said.activity == waits || reported.State == "waiting" || reported.State == "joining" {
			continue
		}
		if working = append(working, pid); said.activity == saves || said.activity == "" && reported.Excuse == vitals.Save {
			saving = append(saving, pid)
		}
	}
	return working, saving
}

// addQuestion returns the function that takes the probe's answers. It does not block, and is for one goroutine.
func (t *table) addQuestion(id int, conn net.Conn) (answered func(answer)) {
	answers := make(chan answer, 1)
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.questions[id] = &question{conn: conn, answers: answers}
	return func(said answer) {
		if len(answers) == 0 {
			answers <- said
		}
	}
}

func (q *question) ask() {
	if len(q.answers) > 0 {
		q.latest = <-q.answers
	}
	q.conn.SetWriteDeadline(time.Now().Add(answerTime))
	if _, err := q.conn.Write([]byte{0}); err != nil {
		return
	}
	select {
	case q.latest = <-q.answers:
	case <-time.After(answerTime):
	}
}

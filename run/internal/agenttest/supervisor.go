package agenttest

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// renewalPeriod is that of a real agent with the default settings.
const renewalPeriod = 500 * time.Millisecond

// SetBarrier sets what the operator says about the next epoch, and the timeout of the lease.
func (a *Agent) SetBarrier(status agent.Answer) { a.change("", func() { a.barrier = status }) }

func (a *Agent) supervisor(w http.ResponseWriter, r *http.Request) {
	var state agent.SupervisorState
	json.NewDecoder(r.Body).Decode(&state)
	for first := true; first || state.State == agent.Running; first = false {
		json.NewEncoder(w).Encode(a.answer(state))
		w.(http.Flusher).Flush()
		select {
		case <-r.Context().Done():
			return
		case <-time.After(renewalPeriod):
		}
	}
}

func (a *Agent) answer(state agent.SupervisorState) agent.Answer {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	answer := a.barrier
	// The lease never expires, unless the test has set a timeout.
	answer.TimeoutMilliseconds = cmp.Or(answer.TimeoutMilliseconds, testenv.Timeout.Milliseconds())
	answer.PeriodMilliseconds = renewalPeriod.Milliseconds()
	answer.Intact = slices.ContainsFunc(a.groups.Groups, func(group agent.Group) bool {
		return group.Name == state.Group && group.Epoch == state.Epoch && group.Fuse == "Intact"
	})
	return answer
}

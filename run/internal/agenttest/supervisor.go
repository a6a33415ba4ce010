package agenttest

import (
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"fusebox.dev/run/internal/agent"
)

// renewalPeriod is that of a real agent with the default settings.
const renewalPeriod = 500 * time.Millisecond

// SetBarrier sets what the operator says about the next epoch.
func (a *Agent) SetBarrier(status agent.Answer) { a.change("", func() { a.barrier = status }) }

// SetLeaseTimeout shortens the lease, which by default never expires in a test.
func (a *Agent) SetLeaseTimeout(timeout time.Duration) { a.change("", func() { a.timeout = timeout }) }

// StallLeases makes the agent renew no lease after its first answer.
func (a *Agent) StallLeases() { a.change("", func() { a.stalled = true }) }

func (a *Agent) supervisor(w http.ResponseWriter, r *http.Request) {
	var state agent.SupervisorState
	if json.NewDecoder(r.Body).Decode(&state); a.old.Load() {
		http.Error(w, `{"error":"nothing is here"}`, 404)
		return
	}
	for first := true; first || state.State == agent.Running; first = false {
		if answer, stalled := a.answer(state); first || !stalled {
			json.NewEncoder(w).Encode(answer)
			w.(http.Flusher).Flush()
		}
		select {
		case <-r.Context().Done():
			return
		case <-time.After(renewalPeriod):
		}
	}
}

func (a *Agent) answer(state agent.SupervisorState) (answer agent.Answer, stalled bool) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	answer = a.barrier
	answer.TimeoutMilliseconds, answer.PeriodMilliseconds = a.timeout.Milliseconds(), renewalPeriod.Milliseconds()
	answer.Intact = slices.ContainsFunc(a.groups.Groups, func(group agent.Group) bool {
		return group.Name == state.Group && group.Epoch == state.Epoch && group.Fuse == "Intact"
	})
	return answer, a.stalled
}

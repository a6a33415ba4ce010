package agent_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

func TestHoldLeaseAcknowledgesAHardLeaseThatCountsFromItsRequest(t *testing.T) {
	held, arrivals := make(chan int64, 8), make(chan time.Time, 8)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var state agent.SupervisorState
		json.NewDecoder(r.Body).Decode(&state)
		held <- state.HardLeaseMilliseconds
		arrivals <- time.Now()
		fmt.Fprintln(w, `{"hardLeaseMilliseconds":30000,"hardLeaseEndMilliseconds":29000}`)
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}))
	defer server.Close()
	ctx, cancel := context.WithCancel(testenv.Context(t))
	defer cancel()
	var answers []agent.Answer

	client(t, server.URL).HoldLease(ctx, agent.SupervisorState{State: agent.Running}, func(answer agent.Answer) {
		if answers = append(answers, answer); len(answers) == 2 {
			cancel()
		}
	})

	if len(answers) < 2 || <-held != 0 || <-held != 30_000 {
		t.Fatalf("the second request does not acknowledge the lease: %+v", answers)
	}
	if a := answers[0]; a.HardLeaseEndMilliseconds != 29_000 || a.RequestedAt.IsZero() || a.RequestedAt.After(<-arrivals) {
		t.Errorf("%+v", a)
	}
}

package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

func TestProbePassesWhenHealthzAnswers200AndFailsOn503(t *testing.T) {
	for status, healthy := range map[int]bool{http.StatusOK: true, http.StatusServiceUnavailable: false} {
		routes := http.NewServeMux()
		routes.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
		agent := httptest.NewServer(routes)
		if err := check(agent.Listener.Addr().String(), time.Now().Add(time.Minute)); (err == nil) != healthy {
			t.Errorf("status %d: got %v", status, err)
		}
		agent.Close()
	}
}

func TestProbeRetriesAClosedPortUntilItsDeadlineAndThenFails(t *testing.T) {
	closed := fmt.Sprint("127.0.0.1:", testenv.ReservePorts(t, 1))
	deadline := time.Now().Add(10 * pause)
	if err := check(closed, deadline); err == nil {
		t.Error("a closed port passed")
	}
	if left := time.Until(deadline); left > 2*pause {
		t.Errorf("gave up %v before the deadline", left)
	}
}

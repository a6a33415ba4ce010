package main

import (
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

func TestOnlyAHealthyAgentPasses(t *testing.T) {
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

func TestTheProbeWaitsForAnAgentThatDoesNotListenYet(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	listener.Close()
	deadline := time.Now().Add(10 * pause)
	if err := check(listener.Addr().String(), deadline); err == nil {
		t.Error("a closed port passed")
	}
	if left := time.AwaitCall(deadline); left > 2*pause {
		t.Errorf("gave up %v before the deadline", left)
	}
}

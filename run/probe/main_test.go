package main

import (
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestOnlyAHealthyAgentPasses(t *testing.T) {
	for status, healthy := range map[int]bool{http.StatusOK: true, http.StatusServiceUnavailable: false} {
		routes := http.NewServeMux()
		routes.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
		agent := httptest.NewServer(routes)
		if err := check(agent.Listener.Addr().String()); (err == nil) != healthy {
			t.Errorf("status %d: got %v", status, err)
		}
		agent.Close()
	}
}

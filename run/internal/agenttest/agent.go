// Package agenttest provides a fake agent: it serves the local API, and a test controls the state of its group.
package agenttest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/testenv"
)

// Agent is a fake agent.
type Agent struct {
	Endpoint string

	mutex      sync.Mutex
	changed    chan struct{}
	groups     agent.Groups
	dropping   bool
	calls      []string
	leaves     []string
	snapshots  atomic.Int64
	ranks      atomic.Value
	rankReport atomic.Pointer[agent.RankReport]
	first      agent.FirstError
	failed     agent.Failure
	// barrier is what the operator says about the next epoch.
	barrier agent.Answer
}

// Start listens on a free port of 127.0.0.1 until the test ends.
func Start(t testing.TB, groups ...agent.Group) *Agent {
	a := &Agent{changed: make(chan struct{}), groups: agent.Groups{Groups: groups}}
	server := httptest.NewServer(a.handler())
	a.Endpoint = server.URL
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	return a
}

// RefusingEndpoint returns an endpoint that refuses connections until the test ends.
func RefusingEndpoint(t testing.TB) string {
	return fmt.Sprintf("http://127.0.0.1:%d", testenv.ReservePorts(t, 1))
}

// GroupOfThree returns an intact group of three members, in which this pod has rank 1.
func GroupOfThree(epoch int64) agent.Group {
	return agent.Group{Name: "team/trainer", Epoch: epoch, Fuse: "Intact", Members: []agent.Member{
		{ID: "c", Name: "trainer-10", Address: "127.0.0.10:7946", JoinedRevision: 1},
		{ID: "b", Name: "trainer-2", Address: "127.0.0.2:7946", JoinedRevision: 1, Self: true},
		{ID: "a", Name: "trainer-1", Address: "127.0.0.1:7946", JoinedRevision: 1},
	}}
}

// SetGroup replaces the agent's groups with this one.
func (a *Agent) SetGroup(group agent.Group) {
	a.change("", func() { a.groups.Groups, a.groups.Removed = []agent.Group{group}, nil })
}

// RepeatSnapshot returns when the event streams have sent that many further snapshots.
func (a *Agent) RepeatSnapshot(t testing.TB, times int64) {
	goal := a.snapshots.Load() + times
	testenv.Eventually(t, "the snapshots are sent", func() bool {
		a.change("", func() {})
		return a.snapshots.Load() >= goal
	})
}

// Remove removes the member from its group.
func (a *Agent) Remove() {
	a.change("", func() {
		a.groups = agent.Groups{Removed: []agent.Removal{{Group: a.groups.Groups[0].Name, Reason: "deleted"}}}
	})
}

// MemberLeaves sends the event of another member's leave. The member stays in the roster.
func (a *Agent) MemberLeaves(id string) {
	a.change("", func() {
		group := a.groups.Groups[0]
		a.leaves = append(a.leaves, fmt.Sprintf(`{"group":%q,"epoch":%d,"member":{"id":%q}}`, group.Name, group.Epoch, id))
	})
}

// Hang makes the group wait for this member.
func (a *Agent) Hang() { a.SetHang(agent.Hang{Members: []agent.Member{{ID: "b"}}}) }

// AutoAdvanceEpochs begins the next epoch whenever one has burnt, as the operator does.
func (a *Agent) AutoAdvanceEpochs(t testing.TB) {
	done := make(chan struct{})
	t.Cleanup(func() { close(done) })
	go func() {
		for {
			a.mutex.Lock()
			changed, group := a.changed, a.groups.Groups[0]
			a.mutex.Unlock()
			if group.Fuse == "Burnt" {
				a.SetGroup(GroupOfThree(group.Epoch + 1))
				continue
			}
			select {
			case <-done:
				return
			case <-changed:
			}
		}
	}()
}

// Burn burns the fuse.
func (a *Agent) Burn(verdict string) {
	a.change("", func() { a.groups.Groups[0].Fuse, a.groups.Groups[0].Cause.Verdict = "Burnt", verdict })
}

// DropConnections makes the agent close each new connection without an answer.
func (a *Agent) DropConnections() { a.change("", func() { a.dropping = true }) }

// AcceptConnections undoes DropConnections.
func (a *Agent) AcceptConnections() { a.change("", func() { a.dropping = false }) }

// SetLeaving makes the agent report that this member has already left.
func (a *Agent) SetLeaving() { a.change("", func() { a.groups.Leaving = true }) }

// Calls returns one line for each call with an effect so far, such as "left".
func (a *Agent) Calls() []string {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	return append([]string{}, a.calls...)
}

// AwaitCall waits until Calls contains the line.
func (a *Agent) AwaitCall(t testing.TB, line string) {
	t.Helper()
	timedOut := time.After(testenv.Timeout)
	for {
		a.mutex.Lock()
		changed, calls := a.changed, a.calls
		a.mutex.Unlock()
		if slices.Contains(calls, line) {
			return
		}
		select {
		case <-changed:
		case <-timedOut:
			t.Fatalf("no %q in %q", line, calls)
		}
	}
}

func (a *Agent) change(line string, change func()) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	change()
	if line != "" {
		a.calls = append(a.calls, line)
	}
	close(a.changed)
	a.changed = make(chan struct{})
}

// leaveTogether lets the other members finish at the same moment as this one.
func (a *Agent) leaveTogether() {
	a.groups.Leaving = true
	for i := range a.groups.Groups {
		members := slices.Clone(a.groups.Groups[i].Members)
		for j := range members {
			members[j].State = "Left"
		}
		a.groups.Groups[i].Members = members
	}
}

func (a *Agent) handler() http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("GET /v1/groups", func(w http.ResponseWriter, _ *http.Request) {
		a.mutex.Lock()
		defer a.mutex.Unlock()
		json.NewEncoder(w).Encode(a.groups)
	})
	routes.HandleFunc("GET /v1/groups/{name}/await", a.await)
	routes.HandleFunc("GET /v1/events", a.events)
	routes.HandleFunc("POST /v1/supervisor", a.supervisor)
	routes.HandleFunc("POST /v1/ranks", a.takeRanks)
	routes.HandleFunc("GET /v1/lifeline", func(w http.ResponseWriter, r *http.Request) {
		a.change("lifeline opened", func() {})
		fmt.Fprintln(w, "held")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
		a.change("lifeline closed", func() {})
	})
	routes.HandleFunc("POST /v1/leave", func(w http.ResponseWriter, _ *http.Request) {
		a.change("left", a.leaveTogether)
		w.WriteHeader(204)
	})
	for _, step := range []string{"restarting", "restarted"} {
		routes.HandleFunc("POST /v1/"+step, func(w http.ResponseWriter, _ *http.Request) {
			a.change(step, func() {})
			w.WriteHeader(204)
		})
	}
	routes.HandleFunc("POST /v1/diagnosis", func(w http.ResponseWriter, r *http.Request) {
		var found agent.Diagnosis
		if json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&found) != nil {
			w.WriteHeader(413)
			return
		}
		a.change(fmt.Sprintf("diagnosis %q %q", found.ErrorLines, found.Output), func() {})
		w.WriteHeader(204)
	})
	routes.HandleFunc("POST /v1/groups/{name}/failure", a.failure)
	routes.HandleFunc("GET /v1/groups/{name}/first-error", func(w http.ResponseWriter, _ *http.Request) {
		a.mutex.Lock()
		defer a.mutex.Unlock()
		json.NewEncoder(w).Encode(a.first)
	})
	routes.HandleFunc("POST /v1/terminating", func(w http.ResponseWriter, _ *http.Request) {
		a.change("terminating", func() {})
		w.WriteHeader(204)
	})
	routes.HandleFunc("POST /v1/groups/{name}/signal", func(w http.ResponseWriter, r *http.Request) {
		var request struct {
			Reason  string
			Trigger agent.Trigger
			Epoch   int64
		}
		json.NewDecoder(r.Body).Decode(&request)
		a.change(fmt.Sprintf("burnt %d: %s", request.Epoch, request.Reason),
			func() { a.groups.Groups[0].Fuse = "Burnt" })
		self := agent.Member{ID: "self", Self: true}
		cause := agent.Cause{Trigger: request.Trigger, Origin: self, Detail: request.Reason}
		json.NewEncoder(w).Encode(agent.Group{Members: []agent.Member{self}, Cause: cause})
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a.mutex.Lock()
		dropping := a.dropping
		a.mutex.Unlock()
		if dropping {
			panic(http.ErrAbortHandler)
		}
		// All tests that use this agent thereby check that the client sends the header.
		if client := r.Header.Get("Fusebox-Client"); client != "run" {
			w.WriteHeader(403)
			fmt.Fprintf(w, `{"error":"the header Fusebox-Client is %q"}`, client)
			return
		}
		routes.ServeHTTP(w, r)
	})
}

// LastFailure returns the latest report of a failed command; the zero value if there is none.
func (a *Agent) LastFailure() agent.Failure {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	return a.failed
}

// failure treats each report as the first error of its epoch, at step 7, and counts repeats as the operator does.
func (a *Agent) failure(w http.ResponseWriter, r *http.Request) {
	var failure agent.Failure
	json.NewDecoder(r.Body).Decode(&failure)
	a.change("", func() {
		a.failed = failure
		repeats := 1
		if failure.ExitCode == a.first.ExitCode {
			repeats += a.first.Repeats
		}
		a.first = agent.FirstError{
			Epoch: failure.Epoch, Pod: "trainer-2", ExitCode: failure.ExitCode, Step: new(int64(7)),
			ErrorLines: failure.ErrorLines + failure.Summary, Repeats: repeats,
			GivenUp: failure.GiveUpAfter > 0 && repeats >= failure.GiveUpAfter,
		}
	})
	w.WriteHeader(204)
}

func (a *Agent) await(w http.ResponseWriter, r *http.Request) {
	epoch, _ := strconv.ParseInt(r.FormValue("epoch"), 10, 64)
	timeout, _ := time.ParseDuration(r.FormValue("timeoutMilliseconds") + "ms")
	timedOut := time.After(timeout)
	for {
		a.mutex.Lock()
		changed, groups := a.changed, slices.Clone(a.groups.Groups)
		a.mutex.Unlock()
		for _, group := range groups {
			if group.Name == r.PathValue("name") && group.Fuse == "Intact" && group.Epoch >= epoch {
				json.NewEncoder(w).Encode(group)
				return
			}
		}
		select {
		case <-changed:
		case <-r.Context().Done():
			return
		case <-timedOut:
			w.WriteHeader(504)
			fmt.Fprint(w, `{"error":"it is Forming"}`)
			return
		}
	}
}

func (a *Agent) events(w http.ResponseWriter, r *http.Request) {
	for sent := 0; ; {
		a.mutex.Lock()
		changed := a.changed
		now, _ := json.Marshal(a.groups)
		leaves := a.leaves[sent:]
		a.mutex.Unlock()
		for _, data := range leaves {
			fmt.Fprintf(w, "event: member-left\ndata: %s\n\n", data)
		}
		sent += len(leaves)
		fmt.Fprintf(w, "id: 1\nevent: snapshot\ndata: %s\n\n", now)
		a.snapshots.Add(1)
		if !keepAliveUntil(changed, w, r) {
			return
		}
	}
}

// keepAliveUntil writes a comment every 10 s, as the real agent does. It returns false if the client has gone.
func keepAliveUntil(changed <-chan struct{}, w http.ResponseWriter, r *http.Request) bool {
	for {
		w.(http.Flusher).Flush()
		select {
		case <-changed:
			return true
		case <-r.Context().Done():
			return false
		case <-time.After(10 * time.Second):
			fmt.Fprint(w, ": keep-alive\n\n")
		}
	}
}

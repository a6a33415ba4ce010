package live

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"fusebox.dev/plugin/internal/facts"
)

const (
	pollInterval = 400 * time.Millisecond
	pollTimeout  = 2 * time.Second
	// pollsPerSecond bounds the load on the API server and its audit log, over all agents.
	pollsPerSecond = 64
	// refusedInterval follows an answer that only a new right changes.
	refusedInterval = 10 * time.Second
)

// answer is the result of one poll: a view, or why there is none.
type answer struct {
	view    json.RawMessage
	problem facts.Code
}

// poller asks one agent for its view. Each has its own goroutine, so that a frozen agent delays no other.
type poller struct {
	stop context.CancelFunc
	// latest is nil until the first poll has ended.
	latest atomic.Pointer[answer]
}

func startPoller(ctx context.Context, cluster api, limit *rate.Limiter, group *facts.Group, pod facts.Pod) *poller {
	ctx, stop := context.WithCancel(ctx)
	p := &poller{stop: stop}
	go func() {
		for delay := pollInterval; limit.Wait(ctx) == nil; sleep(ctx, delay) {
			latest := poll(ctx, cluster, group, pod)
			p.latest.Store(&latest)
			switch latest.problem {
			case "":
				delay = pollInterval
			case facts.ViewsUnreachable:
				delay = min(2*delay, slowestRetry)
			default:
				delay = refusedInterval
			}
		}
	}()
	return p
}

func poll(ctx context.Context, cluster api, group *facts.Group, pod facts.Pod) answer {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	status, body, err := cluster.view(ctx, group.Namespace, pod)
	switch {
	case err == nil && status == http.StatusOK:
		if view, ok := trimView(body, group.Key(), pod.Name); ok {
			return answer{view: view}
		}
	case status == http.StatusForbidden && isFromAPIServer(body):
		return answer{problem: facts.ViewsForbidden}
	}
	return answer{problem: facts.ViewsUnreachable}
}

// isFromAPIServer tells the API server's refusals from those of an agent or a mesh.
func isFromAPIServer(body []byte) bool {
	var status struct{ Kind string }
	return json.Unmarshal(body, &status) == nil && status.Kind == "Status"
}

// trimView drops the other groups of a view. It refuses the view of another pod, which may have taken over the address.
func trimView(body []byte, key, pod string) (json.RawMessage, bool) {
	var view struct {
		Self   map[string]any    `json:"self"`
		Groups []json.RawMessage `json:"groups"`
	}
	if json.Unmarshal(body, &view) != nil || view.Self["name"] != pod || view.Groups == nil {
		return nil, false
	}
	view.Groups = slices.DeleteFunc(view.Groups, func(text json.RawMessage) bool {
		// The page iterates over these lists, so a group in which they have another form is dropped too.
		var group struct {
			Group    string
			Subjects []*struct{ Name string }
			WaitsFor []string
		}
		return json.Unmarshal(text, &group) != nil || group.Group != key ||
			group.Subjects == nil || slices.Contains(group.Subjects, nil)
	})
	trimmed, err := json.Marshal(view)
	return trimmed, err == nil
}

package live

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"fusebox.dev/plugin/internal/facts"
)

func TestAllOpenPagesTogetherPoll64AgentsAtABoundedRate(t *testing.T) {
	withFeed(t, []int{1000, 200, 6}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		readers := []*Reader{feed.Open("ml/a"), feed.Open("ml/a"), feed.Open("ml/b"), feed.Open("ml/c")}
		api.advance(10 * time.Second)
		requests := 0
		for _, polls := range api.polls {
			requests += polls
		}
		expect(t, "at most 64 requests a second", requests <= 640, true)
		// The groups' pods are listed in any order, so the first choice of agents may differ from the lasting one.
		api.advance(10 * time.Second)
		expect(t, "agents", len(api.polls), 64)
		expect(t, "views of the small group", len(readers[3].Next().Views["ml/c"]), 6)
		expectNotice(t, feed, facts.ViewsSampled)

		for _, reader := range readers {
			reader.Close()
		}
		api.advance(time.Second)
		api.advance(time.Minute)
		expect(t, "agents without a page", len(api.polls), 0)
		expect(t, "the watch of pods has ended", api.watches["app=a"].IsStopped(), true)
	})
}

func TestFrozenAgentLosesItsViewAndDelaysNoOther(t *testing.T) {
	withFeed(t, []int{3}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		reader := feed.Open("ml/a")
		api.advance(time.Second)
		api.frozenPod = "a0"
		api.advance(3 * time.Second)
		expect(t, "views", len(reader.Next().Views["ml/a"]), 2)
		expect(t, "another agent is polled twice a second", api.polls["a1"] >= 5, true)
		expectNotice(t, feed, "")
	})
}

func TestMissingViewsAreExplainedUntilTheAgentsAnswer(t *testing.T) {
	const fromAPIServer = `{"kind": "Status"}`
	for _, each := range []struct {
		status int
		body   string
		code   facts.Code
		agents int
	}{
		{403, fromAPIServer, facts.ViewsForbidden, 1},
		{403, "RBAC: access denied", facts.ViewsUnreachable, 3},
		{404, "no such path", facts.ViewsUnreachable, 3},
		{404, fromAPIServer, facts.ViewsUnreachable, 3},
		{200, "<html>", facts.ViewsUnreachable, 3},
		{200, `{"self": {"name": "stranger"}, "groups": []}`, facts.ViewsUnreachable, 3},
	} {
		withFeed(t, []int{3}, func(t *testing.T, api *fakeAPI, feed *Feed) {
			api.viewStatus, api.viewBody = each.status, each.body
			reader := feed.Open("ml/a")
			api.advance(time.Second)
			api.advance(time.Minute)
			expectNotice(t, feed, each.code)
			expect(t, "agents that are still asked", len(api.polls), each.agents)

			api.viewStatus = 0
			api.advance(15 * time.Second)
			expectNotice(t, feed, "")
			expect(t, "views", len(reader.Next().Views["ml/a"]), 3)
		})
	}
}

func TestViewKeepsOnlyWellFormedEntriesOfTheOpenGroup(t *testing.T) {
	view, _ := trimView([]byte(`{"self": {"name": "a0"}, "groups": [null, {"group": "ml/b", "subjects": []},
		{"group": "ml/a", "subjects": [null]}, {"group": "ml/a", "subjects": 7},
		{"group": "ml/a", "subjects": [], "later": 1}]}`), "ml/a", "a0")
	expect(t, "view", string(view), `{"self":{"name":"a0"},"groups":[{"group":"ml/a","subjects":[],"later":1}]}`)
}

func TestPollFollowsNoRedirectAndReadsABoundedAnswer(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		expect(t, "path", r.URL.Path, "/api/v1/namespaces/ml/pods/a0:7200/proxy/v1/view")
		http.Redirect(w, r, "/elsewhere", http.StatusFound)
		w.Write([]byte(strings.Repeat("x", 2*maxViewBytes)))
	}))
	defer server.Close()
	api, err := newKubernetesAPI(&rest.Config{Host: server.URL})
	expect(t, "error", err, nil)
	status, body, _ := api.view(t.Context(), "ml", facts.Pod{Name: "a0", HealthPort: 7200})
	expect(t, "status", status, http.StatusFound)
	expect(t, "bytes", len(body), maxViewBytes)
}

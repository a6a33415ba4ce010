package live

import (
	"errors"
	"net/url"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
)

func TestReaderSendsEverythingOnceAndThenOnlyChanges(t *testing.T) {
	withFeed(t, []int{1000, 2, 2}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		reader := feed.Open("ml/a")
		api.advance(2 * time.Second)
		first := reader.Next()
		expect(t, "reset", first.Reset, true)
		expect(t, "groups", len(first.Groups), 3)
		expect(t, "pods", len(first.Pods["ml/a"]), 1000)

		api.advance(time.Minute)
		expect(t, "news in a calm minute", reader.Next().HasNews(), false)
		expect(t, "lists in a calm minute", api.lists, 0)

		api.watches[""].Modify(groupObject("b"))
		api.watches[""].Delete(groupObject("c"))
		api.advance(0)
		changed := reader.Next().Groups
		expect(t, "b changed and c is gone", len(changed) == 2 && changed["ml/b"] != nil && changed["ml/c"] == nil, true)
	})
}

func TestSilentWatchIsReportedAndItsConnectionIsReplaced(t *testing.T) {
	withFeed(t, []int{2}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		api.silent = true
		api.advance(requestTimeout)
		expectNotice(t, feed, facts.ClusterUnreachable)
		expect(t, "disconnects", api.disconnects, 1)

		api.silent = false
		api.advance(time.Second)
		expectNotice(t, feed, "")
	})
}

func TestFailedListIsReportedAndRetriedWithBackOff(t *testing.T) {
	resource := cluster.GroupResource.GroupResource()
	for _, each := range []struct {
		err        error
		code       facts.Code
		groupsKept int
	}{
		{errors.New("connection refused"), facts.ClusterUnreachable, 1},
		{apierrors.NewUnauthorized("expired"), facts.Unauthorized, 1},
		{&url.Error{Err: errors.New("getting credentials: exec: exit status 1")}, facts.Unauthorized, 1},
		{apierrors.NewForbidden(resource, "", errors.New("no role")), facts.GroupsForbidden, 0},
		{apierrors.NewNotFound(resource, ""), facts.NoCRD, 0},
	} {
		withFeed(t, []int{2}, func(t *testing.T, api *fakeAPI, feed *Feed) {
			api.listError, api.watchError = each.err, each.err
			api.advance(time.Minute)
			expectNotice(t, feed, each.code)
			expect(t, "groups kept", len(feed.Open("").Next().Groups), each.groupsKept)
			expect(t, "fewer than 20 lists a minute", api.lists < 20, true)

			api.listError, api.watchError = nil, nil
			api.advance(5 * time.Second)
			expectNotice(t, feed, "")
		})
	}
}

func TestExpiredWatchLeadsToANewListWithoutANotice(t *testing.T) {
	withFeed(t, []int{2}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		api.watches[""].Error(&apierrors.NewResourceExpired("too old").ErrStatus)
		api.advance(0)
		expectNotice(t, feed, "")
		api.advance(time.Second)
		expect(t, "lists", api.lists, 1)
	})
}

func TestGroupThatIsRecreatedWithAnotherSelectorShowsItsNewPods(t *testing.T) {
	withFeed(t, []int{2, 3}, func(t *testing.T, api *fakeAPI, feed *Feed) {
		reader := feed.Open("ml/a")
		api.advance(time.Second)
		recreated := groupObject("b")
		recreated.SetName("a")
		api.watches[""].Add(recreated)
		api.advance(time.Second)
		expect(t, "pods", len(reader.Next().Pods["ml/a"]), 3)
	})
}

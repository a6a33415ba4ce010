package live

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
)

// fakeAPI is a cluster in virtual time, with one namespace ml. Tests change its fields while the feed is blocked.
type fakeAPI struct {
	sync.Mutex
	// objects has the groups under "", the nodes under "nodes", and pods under their selector.
	objects map[string][]runtime.Object
	watches map[string]*watch.RaceFreeFakeWatcher

	listError, watchError error
	silent                bool
	frozenPod             string
	viewStatus            int
	viewBody              string

	lists, disconnects int
	polls              map[string]int
}

// withFeed runs a test in virtual time, with a group of each size. They are named a, b and so on.
func withFeed(t *testing.T, sizes []int, test func(*testing.T, *fakeAPI, *Feed)) {
	synctest.Test(t, func(t *testing.T) {
		api := &fakeAPI{objects: map[string][]runtime.Object{}, watches: map[string]*watch.RaceFreeFakeWatcher{}}
		for i, size := range sizes {
			name := string(rune('a' + i))
			api.objects[""] = append(api.objects[""], groupObject(name))
			for rank := range size {
				api.objects["app="+name] = append(api.objects["app="+name], &corev1.Pod{
					Namespace: "ml", Name: fmt.Sprint(name, rank),
					Spec:   corev1.PodSpec{InitContainers: []corev1.Container{{Name: "fusebox-agent"}}},
					Status: corev1.PodStatus{Phase: corev1.PodRunning},
				})
			}
		}
		feed := newFeed(api, "test", cluster.Scope{Namespace: "ml"})
		go feed.Run(t.Context())
		synctest.Wait()
		test(t, api, feed)
	})
}

func groupObject(name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"metadata": map[string]any{"namespace": "ml", "name": name},
		"spec":     map[string]any{"selector": map[string]any{"matchLabels": map[string]any{"app": name}}},
	}}
}

// advance lets virtual time pass. Afterwards, lists and polls count the requests of that time.
func (f *fakeAPI) advance(duration time.Duration) {
	f.Lock()
	f.lists, f.polls = 0, map[string]int{}
	f.Unlock()
	time.Sleep(duration)
	synctest.Wait()
}

func (f *fakeAPI) groups(string) collection { return f.pods("", "") }

func (f *fakeAPI) nodes() collection { return f.pods("", "nodes") }

// operators refuses every request, as for most accounts, and counts none.
func (f *fakeAPI) agentsLackOperator(context.Context, string) bool { return false }

func (f *fakeAPI) operators() collection {
	return collection{list: func(context.Context, metav1.ListOptions) (runtime.Object, error) {
		return nil, apierrors.NewForbidden(cluster.Deployments.GroupResource(), "", nil)
	}}
}

func (f *fakeAPI) pods(_, selector string) collection {
	return collection{
		list: func(_ context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return f.list(selector, options)
		},
		watch: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			return f.watch(ctx, selector, options)
		},
	}
}

func (f *fakeAPI) list(selector string, options metav1.ListOptions) (runtime.Object, error) {
	f.Lock()
	defer f.Unlock()
	f.lists++
	if f.silent {
		return nil, errSilent
	}
	number, _ := strconv.Atoi(options.Continue)
	pages, list := slices.Collect(slices.Chunk(f.objects[selector], int(options.Limit))), &metav1.List{}
	for _, object := range append(pages, nil)[number] {
		list.Items = append(list.Items, runtime.RawExtension{Object: object})
	}
	if number+1 < len(pages) {
		list.Continue = strconv.Itoa(number + 1)
	}
	return list, f.listError
}

func (f *fakeAPI) watch(ctx context.Context, selector string, options metav1.ListOptions) (watch.Interface, error) {
	f.Lock()
	defer f.Unlock()
	events := watch.NewRaceFreeFake()
	f.watches[selector] = events
	context.AfterFunc(ctx, events.Stop)
	time.AfterFunc(time.Duration(*options.TimeoutSeconds)*time.Second, func() {
		f.Lock()
		defer f.Unlock()
		if !f.silent {
			events.Stop()
		}
	})
	return events, f.watchError
}

func (f *fakeAPI) view(ctx context.Context, _ string, pod facts.Pod) (int, json.RawMessage, error) {
	f.Lock()
	f.polls[pod.Name]++
	f.Unlock()
	switch {
	case pod.Name == f.frozenPod:
		<-ctx.Done()
		return 0, nil, ctx.Err()
	case f.viewStatus != 0:
		return f.viewStatus, []byte(f.viewBody), nil
	}
	return http.StatusOK, fmt.Appendf(nil, `{"self": {"name": %q}, "groups": []}`, pod.Name), nil
}

func (f *fakeAPI) text(_ context.Context, _ string, wanted summary.Text) summary.Text { return wanted }

func (f *fakeAPI) disconnect() {
	f.Lock()
	defer f.Unlock()
	f.disconnects++
}

func expect[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func expectNotice(t *testing.T, feed *Feed, want facts.Code) {
	t.Helper()
	now, _ := feed.state("ml/a")
	expect(t, "the notice", now.notice.Code, want)
}

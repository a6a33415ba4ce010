// Package live follows a cluster for the dashboard: all groups, the pods and agents of those that are open, and the
// records of nodes.
//
// It keeps only the latest state. A Reader compares that with what its page has, so a slow page fills no queue.
package live

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
)

const planInterval = 100 * time.Millisecond

// Feed is the state that all pages of one dashboard share. It is safe for concurrent use.
type Feed struct {
	api         api
	kubeContext string
	groups      *mirror[*unstructured.Unstructured, *facts.Group]
	operator    *Operator
	// nodes is nil unless the dashboard covers all namespaces.
	nodes *Nodes
	// namespace is that of the latest list of groups, and empty for all.
	namespace atomic.Pointer[string]
	pollLimit *rate.Limiter

	mutex sync.Mutex
	// readers counts the pages that have each group open.
	readers map[string]int
	members map[string]*members
}

// New makes no request before Run.
func New(config *rest.Config, kubeContext string, scope cluster.Scope) (*Feed, error) {
	api, err := newKubernetesAPI(config)
	if err != nil {
		return nil, err
	}
	return newFeed(api, kubeContext, scope), nil
}

func newFeed(api api, kubeContext string, scope cluster.Scope) *Feed {
	askAgents := func(ctx context.Context) bool { return api.agentsLackOperator(ctx, scope.Namespace) }
	f := &Feed{
		api: api, kubeContext: kubeContext, operator: newOperator(api.operators(), askAgents), pollLimit: rate.NewLimiter(pollsPerSecond, 1),
		readers: map[string]int{}, members: map[string]*members{},
	}
	f.namespace.Store(new(scope.ListNamespace()))
	f.groups = &mirror[*unstructured.Unstructured, *facts.Group]{
		source: f.visibleGroups(scope), trim: facts.NewGroup, disconnect: api.disconnect,
	}
	if scope.All {
		f.nodes = newNodes(api.nodes())
	}
	return f
}

// visibleGroups narrows the scope to the current namespace if the account may not list all of them.
func (f *Feed) visibleGroups(scope cluster.Scope) collection {
	return collection{
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			list, err := f.api.groups(scope.ListNamespace()).list(ctx, options)
			if scope.All && apierrors.IsForbidden(err) {
				f.namespace.Store(&scope.Namespace)
				return f.api.groups(scope.Namespace).list(ctx, options)
			}
			if err == nil {
				f.namespace.Store(new(scope.ListNamespace()))
			}
			return list, err
		},
		watch: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			return f.api.groups(*f.namespace.Load()).watch(ctx, options)
		},
	}
}

// Run follows the cluster until the context ends.
func (f *Feed) Run(ctx context.Context) {
	go f.groups.run(ctx)
	go f.operator.Run(ctx)
	if f.nodes != nil {
		go f.nodes.Run(ctx)
	}
	for ; ctx.Err() == nil; sleep(ctx, planInterval) {
		groups, _ := f.groups.snapshot()
		f.mutex.Lock()
		f.followOpenGroups(ctx, groups)
		f.pollChosenAgents(ctx, groups)
		f.mutex.Unlock()
	}
}

func (f *Feed) followOpenGroups(ctx context.Context, groups map[string]*facts.Group) {
	for key, members := range f.members {
		if group := groups[key]; f.readers[key] == 0 || group == nil || group.Selector != members.selector {
			members.stop()
			delete(f.members, key)
		}
	}
	for key := range f.readers {
		if group := groups[key]; f.members[key] == nil && group != nil && group.Selector != "" {
			f.members[key] = followMembers(ctx, f.api, group)
		}
	}
	for key, members := range f.members {
		members.followTexts(ctx, f.api, groups[key])
	}
}

// pollChosenAgents stops pollers in all groups before it starts any, so that there are never more than maxAgents.
func (f *Feed) pollChosenAgents(ctx context.Context, groups map[string]*facts.Group) {
	keys := slices.Sorted(maps.Keys(f.members))
	agents, sizes := make([][]facts.Pod, len(keys)), make([]int, len(keys))
	for i, key := range keys {
		agents[i] = f.members[key].agents()
		sizes[i] = len(agents[i])
	}
	for i, limit := range share(sizes) {
		agents[i] = choose(groups[keys[i]], agents[i], limit)
		f.members[keys[i]].sampled = limit < sizes[i]
		f.members[keys[i]].keepPollers(agents[i])
	}
	for i, key := range keys {
		for _, pod := range agents[i] {
			if pollers := f.members[key].pollers; pollers[idOf(pod)] == nil {
				pollers[idOf(pod)] = startPoller(ctx, f.api, f.pollLimit, groups[key], pod)
			}
		}
	}
}

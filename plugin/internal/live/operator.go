package live

import (
	"context"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"fusebox.dev/plugin/internal/cluster"
)

const agentsInterval = 15 * time.Second

// Operator follows the operator's Deployments. When the account may not list them, it asks some agents instead. It is
// safe for concurrent use.
type Operator struct {
	mirror *mirror[*unstructured.Unstructured, bool]
	// askAgents says whether the agents lack the operator, and agentsLack has its last answer.
	askAgents  func(context.Context) bool
	agentsLack atomic.Bool
}

// NewOperator makes no request before Run.
func NewOperator(client *cluster.Client, namespace string) *Operator {
	return newOperator(operatorsOf(client), func(ctx context.Context) bool { return client.AgentsLackOperator(ctx, namespace) })
}

func newOperator(source collection, askAgents func(context.Context) bool) *Operator {
	return &Operator{askAgents: askAgents, mirror: &mirror[*unstructured.Unstructured, bool]{
		source: source,
		trim:   func(deployment *unstructured.Unstructured) bool { return cluster.HasReadyReplica(*deployment) },
		// As for nodes: most accounts lack the right, and the groups share the connection.
		forbiddenRetry: time.Minute, disconnect: func() {},
	}}
}

func operatorsOf(client *cluster.Client) collection {
	deployments := client.Dynamic.Resource(cluster.Deployments)
	return collection{
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			options.LabelSelector = cluster.ChartSelector
			return deployments.List(ctx, options)
		},
		watch: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.LabelSelector = cluster.ChartSelector
			return deployments.Watch(ctx, options)
		},
	}
}

// Run follows the cluster until the context ends.
func (o *Operator) Run(ctx context.Context) {
	go o.mirror.run(ctx)
	for ; ctx.Err() == nil; sleep(ctx, time.Second) {
		if _, err := o.mirror.snapshot(); apierrors.IsForbidden(err) {
			o.agentsLack.Store(o.askAgents(ctx))
			sleep(ctx, agentsInterval)
		}
	}
}

// IsMissing says whether no replica is ready, or else whether the agents reach none. It is false while that is unknown.
func (o *Operator) IsMissing() bool {
	ready, err := o.mirror.snapshot()
	if apierrors.IsForbidden(err) {
		return o.agentsLack.Load()
	}
	return ready != nil && err == nil && !slices.Contains(slices.Collect(maps.Values(ready)), true)
}

package live

import (
	"context"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"fusebox.dev/plugin/internal/cluster"
)

// Operator follows the operator's Deployments. It is safe for concurrent use.
type Operator struct {
	mirror *mirror[*unstructured.Unstructured, bool]
}

// NewOperator makes no request before Run.
func NewOperator(client *cluster.Client) *Operator { return newOperator(operatorsOf(client)) }

func newOperator(source collection) *Operator {
	return &Operator{&mirror[*unstructured.Unstructured, bool]{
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
func (o *Operator) Run(ctx context.Context) { o.mirror.run(ctx) }

// IsMissing says whether no replica is ready. It is false while that is unknown.
func (o *Operator) IsMissing() bool {
	ready, err := o.mirror.snapshot()
	return ready != nil && err == nil && !slices.Contains(slices.Collect(maps.Values(ready)), true)
}

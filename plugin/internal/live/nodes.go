package live

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/noderecord"
)

// Nodes follows the nodes that have a record. It is safe for concurrent use.
type Nodes struct {
	mirror *mirror[*corev1.Node, *noderecord.Node]
}

// NewNodes makes no request before Run.
func NewNodes(client *cluster.Client) *Nodes { return newNodes(nodesOf(client)) }

func newNodes(source collection) *Nodes {
	return &Nodes{&mirror[*corev1.Node, *noderecord.Node]{
		source: source, trim: noderecord.Read,
		// Most accounts may not read nodes, and each refusal can appear in the audit log.
		forbiddenRetry: time.Minute,
		// The groups share the connection, and a slow list of nodes must not break their watch.
		disconnect: func() {},
	}}
}

func nodesOf(client *cluster.Client) collection {
	nodes := client.Core.Nodes()
	return collection{
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return nodes.List(ctx, options)
		},
		watch: nodes.Watch,
	}
}

// Run follows the cluster until the context ends.
func (n *Nodes) Run(ctx context.Context) { n.mirror.run(ctx) }

// Snapshot returns the nodes by name, and why they are stale. They are nil before the first list, and for an account
// that may not list nodes, which is no error.
func (n *Nodes) Snapshot() (map[string]*noderecord.Node, error) {
	all, err := n.mirror.snapshot()
	if apierrors.IsForbidden(err) {
		return nil, nil
	}
	if all == nil {
		return nil, err
	}
	nodes := map[string]*noderecord.Node{}
	for _, node := range all {
		if node != nil {
			nodes[node.Name] = node
		}
	}
	return nodes, err
}

package cluster

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/noderecord"
)

// NodesWithRecords reads all nodes, because no selector finds an annotation. It returns those with a record, worst first.
func (c *Client) NodesWithRecords(ctx context.Context) ([]*noderecord.Node, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	// With version 0, the API server answers from its cache, and does not read etcd.
	// Nodes().List would not pass --request-timeout on to the server.
	request := c.Core.RESTClient().Get().UseProtobufAsDefault().Resource("nodes").Param("resourceVersion", "0")
	var list corev1.NodeList
	if err := request.Do(ctx).Into(&list); err != nil {
		return nil, err
	}
	nodes := []*noderecord.Node{}
	for i := range list.Items {
		if node := noderecord.Read(&list.Items[i]); node != nil {
			nodes = append(nodes, node)
		}
	}
	slices.SortFunc(nodes, noderecord.Compare)
	return nodes, nil
}

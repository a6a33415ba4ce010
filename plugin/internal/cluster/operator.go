package cluster

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// LacksOperator says whether no Deployment of the operator has a ready replica, so that no status is kept current. It is
// false if that is unknown, as for an account that may not list Deployments in all namespaces.
func (c *Client) LacksOperator(ctx context.Context) bool {
	deployments, err := c.List(ctx, Deployments, "", ChartSelector)
	return err == nil && !slices.ContainsFunc(deployments, HasReadyReplica)
}

// HasReadyReplica reads the status of a Deployment.
func HasReadyReplica(deployment unstructured.Unstructured) bool {
	ready, _, _ := unstructured.NestedInt64(deployment.Object, "status", "readyReplicas")
	return ready > 0
}

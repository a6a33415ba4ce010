package cluster

import (
	"context"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// ChartSelector selects the objects of the chart.
const ChartSelector = "app.kubernetes.io/name=fusebox-operator"

// The other resources that the plugin reads.
var (
	ConfigMaps  = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
	Namespaces  = schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}
	Pods        = schema.GroupVersionResource{Version: "v1", Resource: "pods"}
	Services    = schema.GroupVersionResource{Version: "v1", Resource: "services"}
	Deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}

	Autoscalers  = schema.GroupVersionResource{Group: "autoscaling", Version: "v2", Resource: "horizontalpodautoscalers"}
	ClusterRoles = schema.GroupVersionResource{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "clusterroles"}
)

// Get reads one object.
func (c *Client) Get(
	ctx context.Context, resource schema.GroupVersionResource, namespace, name string,
) (*unstructured.Unstructured, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	return c.Dynamic.Resource(resource).Namespace(namespace).Get(ctx, name, metav1.GetOptions{})
}

// List reads the objects that a label selector selects. The empty namespace means all.
func (c *Client) List(
	ctx context.Context, resource schema.GroupVersionResource, namespace, selector string,
) ([]unstructured.Unstructured, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	list, err := c.Dynamic.Resource(resource).Namespace(namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}

// Raw reads a path of the API server.
func (c *Client) Raw(ctx context.Context, path string) ([]byte, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	return c.Discovery.RESTClient().Get().AbsPath(path).DoRaw(ctx)
}

// AskAgent reads a path of an agent's health port through the API server. A frozen agent never answers, so the wait is short.
func (c *Client) AskAgent(ctx context.Context, namespace, pod string, port int32, path string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return c.agents.Pods(namespace).ProxyGet("", pod, strconv.Itoa(int(port)), path, nil).DoRaw(ctx)
}

// PatchPauses sends a patch that changes a group's pauses.
func (c *Client) PatchPauses(ctx context.Context, group metav1.Object, kind types.PatchType, patch []byte) error {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	// Flux reverts the changes of every field manager whose name begins with "kubectl".
	options := metav1.PatchOptions{FieldManager: "fusebox-pause"}
	_, err := c.Dynamic.Resource(GroupResource).Namespace(group.GetNamespace()).
		Patch(ctx, group.GetName(), kind, patch, options)
	return err
}

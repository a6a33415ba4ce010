package cluster

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// A JobSet or LeaderWorkerSet gives these objects the labels of their pods, so they are found without a pod.
var podCreators = []schema.GroupVersionResource{
	{Group: "batch", Version: "v1", Resource: "jobs"},
	{Group: "apps", Version: "v1", Resource: "statefulsets"},
}

// Refusals reads the events in which the controllers of the selected pods say that they could not create one.
func (c *Client) Refusals(ctx context.Context, namespace string, selector *metav1.LabelSelector) ([]corev1.Event, error) {
	events, err := c.events(ctx, namespace, fields.Set{"type": corev1.EventTypeWarning})
	events = slices.DeleteFunc(events, func(e corev1.Event) bool { return e.Reason != "FailedCreate" && e.Reason != "FailedCreatePod" })
	if len(events) == 0 {
		return nil, err
	}
	labels, creators := metav1.FormatLabelSelector(selector), map[types.UID]bool{}
	pods, err := c.List(ctx, Pods, namespace, labels)
	for _, pod := range pods {
		for _, owner := range pod.GetOwnerReferences() {
			creators[owner.UID] = true
		}
	}
	for _, resource := range podCreators {
		// An account that may not list them still learns of the owners of existing pods.
		objects, _ := c.List(ctx, resource, namespace, labels)
		for _, object := range objects {
			creators[object.GetUID()] = true
		}
	}
	return slices.DeleteFunc(events, func(e corev1.Event) bool { return !creators[e.InvolvedObject.UID] }), err
}

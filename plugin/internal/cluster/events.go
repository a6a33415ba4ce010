package cluster

import (
	"context"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
)

const (
	groupKind = "FailureGroup"
	// maxNamePrefix is the room that the operator leaves for a workload's name, before the hash.
	maxNamePrefix = 54
)

var notInGroupName = regexp.MustCompile(`[^a-z0-9]`)

// GroupEvents reads the events of a group.
func (c *Client) GroupEvents(ctx context.Context, group metav1.Object) ([]corev1.Event, error) {
	about := fields.Set{"involvedObject.kind": groupKind, "involvedObject.name": group.GetName()}
	return c.events(ctx, group.GetNamespace(), about)
}

// RemainingEvents reads the operator's events about a job, pod or group, and those of the groups that were named
// after it. None of these needs to exist any more.
func (c *Client) RemainingEvents(ctx context.Context, workload Workload) ([]corev1.Event, error) {
	own, err := c.events(ctx, workload.Namespace, fields.Set{"involvedObject.name": workload.Name})
	if err != nil {
		return nil, err
	}
	own = slices.DeleteFunc(own, func(e corev1.Event) bool {
		about := Workload{workload.Namespace, kindOf(e.InvolvedObject.APIVersion, e.InvolvedObject.Kind), workload.Name}
		return e.ReportingController != "fusebox.dev/operator" || !workload.covers(about)
	})
	hasReplicas := workload.Kind == lwsKind ||
		slices.ContainsFunc(own, func(e corev1.Event) bool { return e.InvolvedObject.Kind == lwsKind.Name })
	created := createdNames(workload.Name, hasReplicas)
	ofGroups, err := c.events(ctx, workload.Namespace, fields.Set{"involvedObject.kind": groupKind})
	ofGroups = slices.DeleteFunc(ofGroups, func(e corev1.Event) bool { return !created.MatchString(e.InvolvedObject.Name) })
	return append(own, ofGroups...), err
}

// createdNames matches the names that the operator gives to the groups of a workload.
func createdNames(workload string, hasReplicas bool) *regexp.Regexp {
	prefix := notInGroupName.ReplaceAllString(workload, "-")
	prefix = strings.Trim(prefix[:min(len(prefix), maxNamePrefix)], "-")
	if hasReplicas {
		prefix += `(-\d+)?`
	}
	return regexp.MustCompile("^" + prefix + "-[0-9a-f]{8}$")
}

func (c *Client) events(ctx context.Context, namespace string, about fields.Set) ([]corev1.Event, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	list, err := c.Core.Events(namespace).List(ctx, metav1.ListOptions{FieldSelector: about.AsSelector().String()})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}

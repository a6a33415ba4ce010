package cluster

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// WorkloadOfGroup returns the workload for which a group was created, or else the only one whose pods it selects.
func (c *Client) WorkloadOfGroup(ctx context.Context, group *unstructured.Unstructured) (Workload, bool) {
	if owner, _ := ownerOf(group); owner.Kind.Resource.Resource != "" {
		return owner, true
	}
	selector := selectorOf(group).String()
	if selector == "" {
		return Workload{}, false
	}
	// A group can be checked without its workload, so pods that cannot be listed count as none.
	pods, _ := c.List(ctx, Pods, group.GetNamespace(), selector)
	if owners := outermost(pods); len(owners) == 1 {
		return owners[0], true
	}
	return Workload{}, false
}

// Identify returns the outermost workload that a name stands for, such as the JobSet of a pod. It needs no group.
func (c *Client) Identify(ctx context.Context, wanted Workload) (Workload, error) {
	pods, err := c.PodsOf(ctx, wanted)
	if err != nil && !apierrors.IsForbidden(err) {
		return wanted, err
	}
	found := outermost(pods)
	if len(found) == 0 {
		if wanted.Kind != (Kind{}) {
			return wanted, nil
		}
		if found, err = c.named(ctx, wanted); err != nil {
			return wanted, err
		}
	}
	switch len(found) {
	case 0:
		return wanted, fmt.Errorf("your account sees no workload, pod or FailureGroup %s in namespace %s; "+
			"check the name and -n, or write KIND/NAME", wanted.Name, wanted.Namespace)
	case 1:
		return found[0], nil
	default:
		return wanted, AmbiguousError{found}
	}
}

func outermost(pods []unstructured.Unstructured) []Workload {
	var found []Workload
	for _, pod := range pods {
		if workload := workloadsOf(&pod)[0]; !slices.Contains(found, workload) {
			found = append(found, workload)
		}
	}
	return found
}

// named returns the workloads that have the name, without those that another of them owns.
func (c *Client) named(ctx context.Context, wanted Workload) ([]Workload, error) {
	var found []Workload
	for _, kind := range kinds {
		object, err := c.Get(ctx, kind.Resource, wanted.Namespace, wanted.Name)
		if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		if owners := object.GetOwnerReferences(); len(owners) == 0 || owners[0].Name != wanted.Name {
			found = append(found, Workload{wanted.Namespace, kind, wanted.Name})
		}
	}
	return found, nil
}

// Object reads a workload's manifest. For a TrainJob that is its JobSet, once it exists, which has the pod templates.
func (c *Client) Object(ctx context.Context, workload Workload) (*unstructured.Unstructured, error) {
	if workload.Kind.Resource.Resource == "" {
		return nil, fmt.Errorf("the kind %s is not known", workload.Kind.Name)
	}
	if workload.Kind == trainJobKind {
		if jobSet, err := c.Get(ctx, jobSetKind.Resource, workload.Namespace, workload.Name); err == nil {
			return jobSet, nil
		}
	}
	return c.Get(ctx, workload.Kind.Resource, workload.Namespace, workload.Name)
}

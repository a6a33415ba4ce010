package cluster

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupResource names FailureGroups in the API.
var GroupResource = schema.GroupVersionResource{Group: "fusebox.dev", Version: "v1alpha1", Resource: "failuregroups"}

// ErrNotInstalled means that the cluster lacks the definition of FailureGroup.
var ErrNotInstalled = errors.New(
	"this cluster has no FailureGroups, because Fusebox is not installed; see kubectl fusebox check")

// NoGroupError means that a name stands for no group.
type NoGroupError struct{ Workload Workload }

func (e NoGroupError) Error() string {
	const advice = "list the groups with: kubectl fusebox status"
	if e.Workload.Kind != (Kind{}) {
		return fmt.Sprintf("there is no FailureGroup for %s in namespace %s; %s", e.Workload, e.Workload.Namespace, advice)
	}
	return fmt.Sprintf("there is no FailureGroup %s in namespace %s, and no job or pod of that name has one; %s",
		e.Workload.Name, e.Workload.Namespace, advice)
}

// Scope says which groups a command covers.
type Scope struct {
	// Namespace is the one that the user gave, or else the current one.
	Namespace string
	// Name is empty unless the user named a group, a job or a pod. After Find, it is that of the only group.
	Name string
	// Workload is what the name means if there is no such group. KIND/NAME can also be read as NAMESPACE/NAME.
	Workload Workload
	// OnlyWorkload is true if the name cannot be that of a group.
	OnlyWorkload bool
	// Several has the names of the groups, if Find found more than one for a job.
	Several []string
	// IsWorkload is true if Find has read the name as that of a job or pod.
	IsWorkload bool
	// All is true if the command covers all namespaces.
	All bool
}

// ListNamespace is the namespace for a list or a watch: empty for all.
func (s Scope) ListNamespace() string {
	if s.All {
		return metav1.NamespaceAll
	}
	return s.Namespace
}

// Find reads the groups that the scope names, and narrows the scope to them. A group of that name goes before a job
// or pod. The error is a NoGroupError if there is none.
func (c *Client) Find(ctx context.Context, scope *Scope) (Match, error) {
	if !scope.OnlyWorkload {
		group, err := c.Get(ctx, GroupResource, scope.Namespace, scope.Name)
		if err == nil {
			return Match{Groups: []unstructured.Unstructured{*group}}, nil
		}
		// An account with rights in one namespace may not look into a namespace called job.
		mayBeKind := apierrors.IsForbidden(err) && scope.Workload.Kind != (Kind{})
		err = explain(err, *scope)
		if _, missing := errors.AsType[NoGroupError](err); !missing && !mayBeKind {
			return Match{}, err
		}
	}
	found, err := c.GroupsOf(ctx, scope.Workload)
	if err != nil {
		return found, err
	}
	scope.Namespace, scope.IsWorkload = scope.Workload.Namespace, true
	if len(found.Groups) == 1 {
		scope.Name = found.Groups[0].GetName()
	} else {
		scope.Several = namesOf(found.Groups)
	}
	return found, nil
}

// GroupsOf reads the groups of a job or pod: those that were created for it, and those that select its pods.
func (c *Client) GroupsOf(ctx context.Context, workload Workload) (Match, error) {
	groups, err := c.Groups(ctx, &Scope{Namespace: workload.Namespace})
	if err != nil {
		return Match{}, err
	}
	if len(groups) == 0 {
		return Match{}, NoGroupError{workload}
	}
	pods, err := c.PodsOf(ctx, workload)
	// Without the right to list pods, a created group is still found by its owner.
	if err != nil && !apierrors.IsForbidden(err) {
		return Match{}, err
	}
	found, err := match(workload, groups, pods)
	if err == nil && len(found.Groups) == 0 {
		return found, NoGroupError{workload}
	}
	return found, err
}

// Groups reads the groups of the scope. If the account may not list all namespaces, it narrows the scope to one.
func (c *Client) Groups(ctx context.Context, scope *Scope) ([]unstructured.Unstructured, error) {
	if scope.Name != "" {
		found, err := c.Find(ctx, scope)
		return found.Groups, err
	}
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	list, err := c.Dynamic.Resource(GroupResource).Namespace(scope.ListNamespace()).List(ctx, metav1.ListOptions{})
	if scope.All && apierrors.IsForbidden(err) {
		scope.All = false
		return c.Groups(ctx, scope)
	}
	if err != nil {
		return nil, explain(err, *scope)
	}
	return list.Items, nil
}

func explain(err error, scope Scope) error {
	var status *apierrors.StatusError
	switch {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("your account may not read FailureGroups in namespace %s; use -n, or ask for the role view there",
			scope.Namespace)
	case !apierrors.IsNotFound(err) || !errors.As(err, &status):
		return err
	case apierrors.IsUnexpectedServerError(err) || status.ErrStatus.Details == nil || status.ErrStatus.Details.Name == "":
		return ErrNotInstalled
	default:
		return NoGroupError{scope.Workload}
	}
}

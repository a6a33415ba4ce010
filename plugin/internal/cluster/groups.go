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

// Scope says which groups a command covers.
type Scope struct {
	// Namespace is the one that the user gave, or else the current one.
	Namespace string
	// Name is empty unless the user named a group.
	Name string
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

// Group reads the group that the scope names.
func (c *Client) Group(ctx context.Context, scope Scope) (*unstructured.Unstructured, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	group, err := c.Dynamic.Resource(GroupResource).Namespace(scope.Namespace).Get(ctx, scope.Name, metav1.GetOptions{})
	return group, explain(err, scope)
}

// Groups reads the groups of the scope. If the account may not list all namespaces, it narrows the scope to one.
func (c *Client) Groups(ctx context.Context, scope *Scope) ([]unstructured.Unstructured, error) {
	if scope.Name != "" {
		group, err := c.Group(ctx, *scope)
		if err != nil {
			return nil, err
		}
		return []unstructured.Unstructured{*group}, nil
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
		return fmt.Errorf("there is no FailureGroup %s in namespace %s; list the groups with: kubectl fusebox status",
			scope.Name, scope.Namespace)
	}
}

package cluster

import (
	"cmp"
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
)

// A new list after this time shows a connection that has gone silent.
const watchDuration = time.Minute

// Update holds all groups of a scope in order, or the reason why they are not known now.
type Update struct {
	Groups []unstructured.Unstructured
	Err    error
}

// Follow sends an update after each change, until the context ends. A slow reader gets only the newest.
// An informer would hide a lost connection, and leave old groups on the screen.
func (c *Client) Follow(ctx context.Context, scope Scope) <-chan Update {
	updates := make(chan Update, 1)
	send := func(update Update) {
		select {
		case <-updates:
		default:
		}
		updates <- update
	}
	go func() {
		first := wait.Backoff{Duration: 250 * time.Millisecond, Factor: 2, Jitter: 0.5, Steps: 5}
		for backoff := first; ctx.Err() == nil; {
			began := time.Now()
			if err := c.listAndWatch(ctx, scope, send); err != nil && ctx.Err() == nil {
				send(Update{Err: err})
			} else if time.Since(began) >= watchDuration {
				backoff = first
			}
			select {
			case <-ctx.Done():
			case <-time.After(backoff.Step()):
			}
		}
	}()
	return updates
}

func (c *Client) listAndWatch(ctx context.Context, scope Scope, send func(Update)) error {
	ctx, cancel := context.WithTimeout(ctx, watchDuration)
	defer cancel()
	var options metav1.ListOptions
	if scope.Name != "" && !scope.IsWorkload {
		options.FieldSelector = "metadata.name=" + scope.Name
	}
	resource := c.Dynamic.Resource(GroupResource).Namespace(scope.ListNamespace())
	list, err := resource.List(ctx, options)
	if err != nil {
		return explain(err, scope)
	}
	options.ResourceVersion = list.GetResourceVersion()
	watcher, err := resource.Watch(ctx, options)
	if apierrors.IsResourceExpired(err) {
		return nil
	} else if err != nil {
		return err
	}
	defer watcher.Stop()
	for groups := list.Items; ; {
		groups = slices.DeleteFunc(groups, func(group unstructured.Unstructured) bool {
			return scope.IsWorkload && !scope.belongsToWorkload(&group)
		})
		send(Update{Groups: slices.SortedFunc(slices.Values(groups), byName)})
		event := <-watcher.ResultChan()
		changed, ok := event.Object.(*unstructured.Unstructured)
		if !ok || event.Type == watch.Error {
			return nil
		}
		groups = slices.DeleteFunc(groups, func(old unstructured.Unstructured) bool { return byName(old, *changed) == 0 })
		if event.Type != watch.Deleted {
			groups = append(groups, *changed)
		}
	}
}

// belongsToWorkload says whether Find has found the group, or the operator has since created it for the workload.
func (s Scope) belongsToWorkload(group *unstructured.Unstructured) bool {
	found := s.Several
	if found == nil {
		found = []string{s.Name}
	}
	return slices.Contains(found, group.GetName()) || !HasEnded(group) && len(workloadsIn(s.Workload, group, nil)) > 0
}

func byName(a, b unstructured.Unstructured) int {
	return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
}

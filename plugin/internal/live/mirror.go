package live

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
)

const (
	watchSeconds   = 10
	requestTimeout = 15 * time.Second
	pageSize       = 500
	firstRetry     = 250 * time.Millisecond
	slowestRetry   = 4 * time.Second
)

var errSilent = fmt.Errorf("the API server has not answered for %.0f s", requestTimeout.Seconds())

// mirror keeps a trimmed copy T of each object O of a collection. It is safe for concurrent use.
//
// A calm watch looks like one whose connection has gone silent, as after a laptop's sleep. The mirror therefore asks
// the API server to end each watch after watchSeconds, and takes a missing end for silence. An informer of client-go
// would wait for minutes, and retries refused connections without telling its caller.
type mirror[O metav1.Object, T any] struct {
	source     collection
	trim       func(O) T
	disconnect func()
	// forbiddenRetry is the least wait after a refusal.
	forbiddenRetry time.Duration

	mutex sync.Mutex
	items map[string]T
	err   error
}

// snapshot returns the objects by NAMESPACE/NAME, which are nil before the first list, and why they are stale.
func (m *mirror[O, T]) snapshot() (map[string]T, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return maps.Clone(m.items), m.err
}

// run lists and watches until the context ends.
func (m *mirror[O, T]) run(ctx context.Context) {
	for delay := firstRetry; ctx.Err() == nil; delay = min(2*delay, slowestRetry) {
		version, err := m.list(ctx)
		// Only a failed list and silence are reported. A watch also breaks for harmless reasons, such as an old version.
		if err != nil {
			m.fail(err)
		}
		for err == nil {
			if version, err = m.watch(ctx, version); err == nil {
				delay = firstRetry
			}
		}
		if errors.Is(err, errSilent) {
			m.fail(err)
			m.disconnect()
		}
		if apierrors.IsForbidden(err) {
			delay = max(delay, m.forbiddenRetry)
		}
		sleep(ctx, delay)
	}
}

func (m *mirror[O, T]) list(ctx context.Context) (version string, err error) {
	items := map[string]T{}
	for next, more := "", true; more; more = next != "" {
		page, err := m.listPage(ctx, next, items)
		if err != nil {
			return "", err
		}
		version, next = page.GetResourceVersion(), page.GetContinue()
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.items, m.err = items, nil
	return version, nil
}

func (m *mirror[O, T]) listPage(ctx context.Context, next string, into map[string]T) (meta.List, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, requestTimeout, errSilent)
	defer cancel()
	page, err := m.source.list(ctx, metav1.ListOptions{Limit: pageSize, Continue: next})
	if err != nil {
		return nil, causeOr(ctx, err)
	}
	err = meta.EachListItem(page, func(item runtime.Object) error {
		if object, ok := item.(O); ok {
			into[keyOf(object)] = m.trim(object)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return meta.ListAccessor(page)
}

// watch follows one watch to its end, and returns the version at which the next one begins.
func (m *mirror[O, T]) watch(ctx context.Context, version string) (string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, requestTimeout, errSilent)
	defer cancel()
	began := time.Now()
	events, err := m.source.watch(ctx, metav1.ListOptions{
		ResourceVersion: version, AllowWatchBookmarks: true, TimeoutSeconds: new(int64(watchSeconds)),
	})
	if err != nil {
		return "", causeOr(ctx, err)
	}
	defer events.Stop()
	for event := range events.ResultChan() {
		object, ok := event.Object.(O)
		if !ok || event.Type == watch.Error {
			return "", causeOr(ctx, apierrors.FromObject(event.Object))
		}
		m.apply(event.Type, object)
		version = object.GetResourceVersion()
	}
	// client-go turns a connection that is reset at once into a watch without events.
	if time.Since(began) < watchSeconds*time.Second/2 {
		return "", errors.New("the watch ended early")
	}
	return version, context.Cause(ctx)
}

func (m *mirror[O, T]) apply(change watch.EventType, object O) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	switch change {
	case watch.Added, watch.Modified:
		m.items[keyOf(object)] = m.trim(object)
	case watch.Deleted:
		delete(m.items, keyOf(object))
	}
}

// fail keeps the last objects, unless they are gone or the account may no longer see them.
func (m *mirror[O, T]) fail(err error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.err = err
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		m.items = nil
	}
}

func keyOf(object metav1.Object) string { return object.GetNamespace() + "/" + object.GetName() }

func causeOr(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// sleep waits for the duration and up to a fifth more, or until the context ends.
func sleep(ctx context.Context, duration time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(wait.Jitter(duration, 0.2)):
	}
}

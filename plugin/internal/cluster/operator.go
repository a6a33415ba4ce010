package cluster

import (
	"context"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"fusebox.dev/plugin/internal/facts"
)

const (
	// Of the first podsSearched running pods, agentsAsked are asked. A command waits at most agentsTimeout for them.
	podsSearched  = 50
	agentsAsked   = 4
	agentsTimeout = 2 * time.Second
	// minDetached is more than one, because a single agent may be starting, or have a fault of its own.
	minDetached = 2
)

var attachedMetric = regexp.MustCompile(`(?m)^fusebox_operator_attached(?:\{.*\})? ([01])(?:\.0)?$`)

// LacksOperator says whether no Deployment of the operator has a ready replica, so that no status is kept current. When
// the account may not list Deployments in all namespaces, the agents of the namespace are asked. Unknown gives false.
func (c *Client) LacksOperator(ctx context.Context, namespace string) bool {
	deployments, err := c.List(ctx, Deployments, "", ChartSelector)
	if apierrors.IsForbidden(err) {
		return c.AgentsLackOperator(ctx, namespace)
	}
	return err == nil && !slices.ContainsFunc(deployments, HasReadyReplica)
}

// AgentsLackOperator asks a few agents of the namespace, and says whether none of those that answer reaches the operator.
// It is false if that is unknown, as for an account that may not get pods/proxy.
func (c *Client) AgentsLackOperator(ctx context.Context, namespace string) bool {
	ctx, cancel := context.WithTimeout(ctx, agentsTimeout)
	defer cancel()
	pods, err := c.Core.Pods(namespace).List(ctx, metav1.ListOptions{FieldSelector: "status.phase=Running", Limit: podsSearched})
	if err != nil {
		return false
	}
	var agents []facts.Pod
	for _, each := range pods.Items {
		if pod := facts.NewPod(&each); pod.HealthPort != 0 && !pod.Terminating && len(agents) < agentsAsked {
			agents = append(agents, pod)
		}
	}
	var attached, detached atomic.Int32
	var requests sync.WaitGroup
	for _, pod := range agents {
		requests.Go(func() {
			metrics, err := c.AskAgent(ctx, namespace, pod.Name, pod.HealthPort, "metrics")
			switch match := attachedMetric.FindSubmatch(metrics); {
			case err != nil || match == nil:
			case string(match[1]) == "1":
				attached.Add(1)
			default:
				detached.Add(1)
			}
		})
	}
	requests.Wait()
	return attached.Load() == 0 && detached.Load() >= minDetached
}

// HasReadyReplica reads the status of a Deployment.
func HasReadyReplica(deployment unstructured.Unstructured) bool {
	ready, _, _ := unstructured.NestedInt64(deployment.Object, "status", "readyReplicas")
	return ready > 0
}

// Package cluster makes the plugin's requests to the API server, with the user's own account.
package cluster

import (
	"context"
	"net/http"
	"time"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	corev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

// Client holds the clients of one cluster. They have no timeout unless the user gave one, so that watches last.
type Client struct {
	Config    *rest.Config
	Dynamic   dynamic.Interface
	Core      corev1.CoreV1Interface
	Discovery discovery.DiscoveryInterface
	// agents follows no redirect, because a pod writes its answers, and could have the user's credentials sent elsewhere.
	agents corev1.CoreV1Interface
}

// New makes no request.
func New(config *rest.Config) (*Client, error) {
	config = rest.CopyConfig(config)
	// Each caller bounds its concurrent requests. The default of 5 a second would take minutes for a large group.
	config.QPS = -1
	connection, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, err
	}
	client := &Client{Config: config}
	if client.Dynamic, err = dynamic.NewForConfigAndClient(config, connection); err != nil {
		return nil, err
	}
	if client.Core, err = corev1.NewForConfigAndClient(config, connection); err != nil {
		return nil, err
	}
	proxy := *connection
	proxy.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	if client.agents, err = corev1.NewForConfigAndClient(config, &proxy); err != nil {
		return nil, err
	}
	client.Discovery, err = discovery.NewDiscoveryClientForConfigAndClient(config, connection)
	return client, err
}

// WithDeadline bounds one request by the time after which the API server gives it up too.
func WithDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(ctx, time.Minute)
}

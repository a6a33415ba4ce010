package live

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/connrotation"

	"fusebox.dev/plugin/internal/cluster"
	"fusebox.dev/plugin/internal/facts"
	"fusebox.dev/plugin/internal/summary"
)

// maxViewBytes is above the size of a view with the most subjects and the longest names.
const maxViewBytes = 256 << 10

// api is all that a Feed asks of the cluster. None of it changes anything there.
type api interface {
	groups(namespace string) collection
	pods(namespace, selector string) collection
	nodes() collection
	operators() collection
	agentsLackOperator(ctx context.Context, namespace string) bool
	// view returns the HTTP status and the body of an agent's /v1/view.
	view(ctx context.Context, namespace string, pod facts.Pod) (int, json.RawMessage, error)
	text(ctx context.Context, namespace string, wanted summary.Text) summary.Text
	// disconnect closes all connections, because HTTP/2 would send the next request into a silent one again.
	disconnect()
}

// collection lists and watches the objects of one kind.
type collection struct {
	list  func(context.Context, metav1.ListOptions) (runtime.Object, error)
	watch func(context.Context, metav1.ListOptions) (watch.Interface, error)
}

type kubernetesAPI struct {
	client *cluster.Client
	dialer *connrotation.Dialer
	proxy  *http.Client
}

func newKubernetesAPI(config *rest.Config) (*kubernetesAPI, error) {
	dialer := connrotation.NewDialer((&net.Dialer{Timeout: requestTimeout}).DialContext)
	config = rest.CopyConfig(config)
	config.Dial = dialer.DialContext
	// Each request has its own deadline, and --request-timeout would cut the watches short.
	config.Timeout = 0
	client, err := cluster.New(config)
	if err != nil {
		return nil, err
	}
	transport, err := rest.TransportFor(config)
	if err != nil {
		return nil, err
	}
	// A pod writes these answers. Following its redirect would send the user's credentials where the pod wants.
	refuse := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &kubernetesAPI{client, dialer, &http.Client{Transport: transport, CheckRedirect: refuse}}, nil
}

func (k *kubernetesAPI) groups(namespace string) collection {
	groups := k.client.Dynamic.Resource(cluster.GroupResource).Namespace(namespace)
	return collection{
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return groups.List(ctx, options)
		},
		watch: groups.Watch,
	}
}

func (k *kubernetesAPI) pods(namespace, selector string) collection {
	pods := k.client.Core.Pods(namespace)
	return collection{
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			options.LabelSelector = selector
			return pods.List(ctx, options)
		},
		watch: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.LabelSelector = selector
			return pods.Watch(ctx, options)
		},
	}
}

func (k *kubernetesAPI) nodes() collection { return nodesOf(k.client) }

func (k *kubernetesAPI) operators() collection { return operatorsOf(k.client) }

func (k *kubernetesAPI) agentsLackOperator(ctx context.Context, namespace string) bool {
	return k.client.AgentsLackOperator(ctx, namespace)
}

func (k *kubernetesAPI) view(ctx context.Context, namespace string, pod facts.Pod) (int, json.RawMessage, error) {
	target := k.client.Core.RESTClient().Get().Namespace(namespace).Resource("pods").
		Name(fmt.Sprintf("%s:%d", pod.Name, pod.HealthPort)).SubResource("proxy").Suffix("v1", "view")
	if err := target.Error(); err != nil {
		return 0, nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, target.URL().String(), nil)
	if err != nil {
		return 0, nil, err
	}
	response, err := k.proxy.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxViewBytes))
	return response.StatusCode, body, err
}

func (k *kubernetesAPI) text(ctx context.Context, namespace string, wanted summary.Text) summary.Text {
	return k.client.ReadText(ctx, namespace, wanted)
}

func (k *kubernetesAPI) disconnect() { k.dialer.CloseAll() }

package inject

import (
	_ "embed"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"fusebox.dev/plugin/internal/manifest"
)

//go:embed defaults.yaml
var defaults []byte

// Settings say what the chart adds to a pod. They come from its ConfigMap RELEASE-sidecar.
type Settings struct {
	// agent is the container of sidecar.yaml, and container the same with types.
	agent     object
	container corev1.Container
	volumes   []any
	// guaranteed holds the agent's resources in a Guaranteed pod.
	guaranteed object
	// chart is inject.yaml.
	chart     object
	namespace string
	// areDefaults is true if the settings say nothing about the user's cluster.
	areDefaults bool
}

// Defaults returns the settings of the release fusebox in fusebox-system, for every supported Kubernetes.
func Defaults() (*Settings, error) {
	documents, err := manifest.Parse(defaults)
	if err != nil {
		return nil, err
	}
	settings, err := ReadSettings(manifest.Objects(documents...)[0])
	if err == nil {
		settings.areDefaults = true
	}
	return settings, err
}

// HoldsSettings says whether an object is the chart's ConfigMap.
func HoldsSettings(candidate manifest.Object) bool {
	return field[string](candidate, "data", "sidecar.yaml") != ""
}

// ReadSettings reads the chart's ConfigMap.
func ReadSettings(configMap manifest.Object) (*Settings, error) {
	var problem error
	read := func(key string) (value object) {
		problem = errors.Join(problem, yaml.Unmarshal([]byte(field[string](configMap, "data", key)), &value))
		return value
	}
	spec := field[object](read("sidecar.yaml"), "spec", "template", "spec")
	guaranteed := agentOf(field[object](read("sidecar-guaranteed.yaml"), "spec", "template", "spec"))
	s := &Settings{
		agent:      agentOf(spec),
		volumes:    field[[]any](spec, "volumes"),
		guaranteed: field[object](guaranteed, "resources"),
		chart:      read("inject.yaml"),
		namespace:  field[string](configMap, "metadata", "namespace"),
	}
	if problem != nil || s.chart == nil || s.guaranteed == nil ||
		convert(s.agent, &s.container) != nil || len(s.container.Ports) == 0 {
		return nil, fmt.Errorf("ConfigMap %s does not hold the agent as the chart writes it; run helm upgrade to restore it",
			field[string](configMap, "metadata", "name"))
	}
	return s, nil
}

// SetImage replaces the agent's image by a copy of the same version in a registry.
func (s *Settings) SetImage(image string) {
	if image != s.agent["image"] && s.agent["imagePullPolicy"] == "Never" {
		s.agent["imagePullPolicy"] = "IfNotPresent"
	}
	s.agent["image"] = image
}

// GroupsByLabel says whether the operator creates groups for the label fusebox.dev/group.
func (s *Settings) GroupsByLabel() bool { return field[bool](s.chart, "groupsByLabel") }

// Watches says whether the chart's watchNamespaces cover the namespace.
func (s *Settings) Watches(namespace string) bool {
	watched := field[[]any](s.chart, "watchNamespaces")
	return len(watched) == 0 || slices.Contains(watched, any(namespace))
}

// PeerPort returns the port on which agents listen for each other.
func (s *Settings) PeerPort() corev1.ContainerPort { return s.container.Ports[0] }

// OperatorNamespace returns the namespace of the release.
func (s *Settings) OperatorNamespace() string { return s.namespace }

func agentOf(spec object) object {
	if agent := named(field[[]any](spec, "initContainers"), agentName); agent != nil {
		return agent
	}
	return named(field[[]any](spec, "containers"), agentName)
}

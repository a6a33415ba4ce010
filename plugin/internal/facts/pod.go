package facts

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

const (
	agentContainer = "fusebox-agent"
	healthPortName = "fusebox-health"
	// DefaultHealthPort is where an agent answers unless its container names another port.
	DefaultHealthPort = 7118
)

// Pod is a pod that a group selects.
type Pod struct {
	Name        string `json:"name"`
	Node        string `json:"node,omitempty"`
	Phase       string `json:"phase,omitempty"`
	Terminating bool   `json:"terminating,omitzero"`
	UID         string `json:"-"`
	// HealthPort is 0 unless the pod runs and has an agent.
	HealthPort int32 `json:"-"`
}

// NewPod trims a pod.
func NewPod(pod *corev1.Pod) Pod {
	return Pod{
		Name:        pod.Name,
		Node:        pod.Spec.NodeName,
		Phase:       string(pod.Status.Phase),
		Terminating: pod.DeletionTimestamp != nil,
		UID:         string(pod.UID),
		HealthPort:  healthPort(pod),
	}
}

func healthPort(pod *corev1.Pod) int32 {
	containers := slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers)
	agent := slices.IndexFunc(containers, func(each corev1.Container) bool { return each.Name == agentContainer })
	if agent < 0 || pod.Status.Phase != corev1.PodRunning {
		return 0
	}
	for _, port := range containers[agent].Ports {
		if port.Name == healthPortName {
			return port.ContainerPort
		}
	}
	return DefaultHealthPort
}

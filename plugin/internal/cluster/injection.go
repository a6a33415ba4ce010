package cluster

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// InjectsAgent says whether a labelled pod would get the agent in the namespace. It is a dry run, and stores nothing.
func (c *Client) InjectsAgent(ctx context.Context, namespace string) (bool, error) {
	ctx, cancel := WithDeadline(ctx)
	defer cancel()
	pod, err := c.Core.Pods(namespace).Create(ctx, trialPod(), metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool {
		return c.Name == "fusebox-agent"
	}), nil
}

// trialPod meets the Pod Security Standard "restricted", and has the limits that a quota may require.
func trialPod() *corev1.Pod {
	return &corev1.Pod{
		GenerateName: "fusebox-check-", Labels: map[string]string{"fusebox.dev/inject": "true"},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{
			Name:  "check",
			Image: "example.invalid/never-pulled:1",
			Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{
				corev1.ResourceCPU:    resource.MustParse("100m"),
				corev1.ResourceMemory: resource.MustParse("128Mi"),
			}},
			SecurityContext: &corev1.SecurityContext{
				AllowPrivilegeEscalation: new(false),
				RunAsNonRoot:             new(true),
				Capabilities:             &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				SeccompProfile:           &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
		}}},
	}
}

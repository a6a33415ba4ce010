package inject

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// DefaultContainer is the annotation that names the container to wrap.
const DefaultContainer = "kubectl.kubernetes.io/default-container"

// Only the application's container is wrapped: the end of a log shipper must not end the job.
func (p *pod) application() *corev1.Container {
	return &p.Spec.Containers[max(0, slices.IndexFunc(p.Spec.Containers, p.isDefault))]
}

func (p *pod) isDefault(c corev1.Container) bool { return c.Name == p.Annotations[DefaultContainer] }

func (p *pod) workers() []corev1.Container {
	return slices.DeleteFunc(slices.Clone(p.Spec.Containers), func(c corev1.Container) bool { return c.Name == agentName })
}

// guesses says whether the first of several containers stands in for a choice.
func (p *pod) guesses() bool {
	return len(p.workers()) > 1 && !slices.ContainsFunc(p.Spec.Containers, p.isDefault)
}

// deviceHolder names the container that has devices while this one has none, or is empty.
func (p *pod) deviceHolder(wrapped corev1.Container) string {
	if i := slices.IndexFunc(p.Spec.Containers, hasDevice); i >= 0 && !hasDevice(wrapped) {
		return p.Spec.Containers[i].Name
	}
	return ""
}

// A device is a claim, or an extended resource such as nvidia.com/gpu. Kubernetes requires a limit for the latter.
func hasDevice(c corev1.Container) bool {
	for name, amount := range c.Resources.Limits {
		if strings.Contains(string(name), "/") && !strings.Contains(string(name), "kubernetes.io/") && !amount.IsZero() {
			return true
		}
	}
	return len(c.Resources.Claims) > 0
}

// guessWarning has the text of the chart's warnings.yaml, or is empty.
func (p *pod) guessWarning() string {
	switch first, holder := p.application().Name, p.deviceHolder(*p.application()); {
	case !p.guesses():
		return ""
	case holder != "":
		return fmt.Sprintf("fusebox.dev/run wraps the first container, %s, but %s has the devices, and its crash restarts nothing; "+
			"annotate the pod template %s: %s", first, holder, DefaultContainer, holder)
	default:
		return fmt.Sprintf("fusebox.dev/run wraps the first container, %s, which is a guess; "+
			"annotate the pod template %s with the name of your program's container", first, DefaultContainer)
	}
}

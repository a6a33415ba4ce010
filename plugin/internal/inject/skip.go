package inject

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// skipReason says why the pod gets no agent. The condition MembersInjected shows the text.
func (p *pod) skipReason() Obstacle {
	memory, limited := p.settings.container.Resources.Limits[corev1.ResourceMemory]
	if !limited {
		memory = resource.MustParse("128Mi")
	}
	switch shared := p.Spec.Resources; {
	case p.namespaceLabel(injectLabel) == "false":
		return Obstacle{"the namespace has the label fusebox.dev/inject=false", "remove that label, or use another namespace"}
	case p.Spec.OS != nil && p.Spec.OS.Name == corev1.Windows || p.excludesNodes(corev1.LabelOSStable, "linux"):
		return Obstacle{Why: "the agent runs only on Linux"}
	case p.excludesNodes(corev1.LabelArchStable, "amd64", "arm64"):
		return Obstacle{Why: "the agent runs only on amd64 and arm64"}
	case has(p.Annotations, corev1.MirrorPodAnnotationKey):
		return Obstacle{Why: "a static pod cannot be changed by the API server"}
	case p.Spec.HostNetwork && p.Labels[injectLabel] != "true" && (p.profile() == "" || !has(p.Labels, groupLabel)):
		return Obstacle{"with hostNetwork the agent takes ports of the node",
			"to allow that, label the pod itself fusebox.dev/inject=true"}
	case slices.ContainsFunc(p.allContainers(), p.usesAgentPort):
		return Obstacle{fmt.Sprintf("a container uses one of the ports %d, 7117 and 7118", p.settings.PeerPort().ContainerPort),
			"add the agent with the snippet and give it other ports"}
	case slices.ContainsFunc(p.Spec.Volumes, takesAgentVolume):
		return Obstacle{"the volume fusebox-state or fusebox-files is not an emptyDir", "rename it"}
	case shared != nil && has(shared.Limits, corev1.ResourceMemory) && shared.Limits.Memory().Cmp(memory) <= 0:
		return Obstacle{"spec.resources.limits.memory leaves no room for the agent", "raise it by " + memory.String()}
	default:
		return Obstacle{}
	}
}

func (p *pod) usesAgentPort(c corev1.Container) bool {
	return slices.ContainsFunc(c.Ports, func(port corev1.ContainerPort) bool {
		return (port.Protocol == "" || port.Protocol == corev1.ProtocolTCP) &&
			slices.Contains([]int32{p.settings.PeerPort().ContainerPort, 7117, 7118}, port.ContainerPort)
	})
}

// A volume without a source is an emptyDir.
func takesAgentVolume(v corev1.Volume) bool {
	return (v.Name == stateVolume || v.Name == filesVolume) && v.EmptyDir == nil && v.VolumeSource != corev1.VolumeSource{}
}

// excludesNodes says whether the pod cannot run on any node whose label has one of the values.
func (p *pod) excludesNodes(label string, values ...string) bool {
	isOther := func(value string) bool { return !slices.Contains(values, value) }
	if value, selects := p.Spec.NodeSelector[label]; selects && isOther(value) {
		return true
	}
	if p.Spec.Affinity == nil || p.Spec.Affinity.NodeAffinity == nil {
		return false
	}
	required := p.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	return required != nil && len(required.NodeSelectorTerms) > 0 &&
		every(required.NodeSelectorTerms, func(term corev1.NodeSelectorTerm) bool {
			return slices.ContainsFunc(term.MatchExpressions, func(e corev1.NodeSelectorRequirement) bool {
				return e.Key == label && e.Operator == corev1.NodeSelectorOpIn && every(e.Values, isOther)
			})
		})
}

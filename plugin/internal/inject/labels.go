package inject

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func (p *pod) annotations() object { return child(p.value, "metadata", "annotations") }

func (p *pod) namespaceLabel(key string) string {
	return field[string](p.namespace, "metadata", "labels", key)
}

func (p *pod) label(key, value string) {
	if value != "" && p.Labels[key] != value {
		metav1.SetMetaDataLabel(&p.ObjectMeta, key, value)
		child(p.value, "metadata", "labels")[key] = value
		p.changes = append(p.changes, "set "+key+"="+value)
	}
}

// isReserved leaves out unattended, because a FailureGroupProfile can have that name.
func isReserved(profile string) bool { return profile == "training" || profile == "serving" }

// groupedOwners are the kinds whose pods get a group from the label of a namespace.
var groupedOwners = []string{"Job", "StatefulSet", "PyTorchJob"}

// canJoin says whether the profile can give the pod a group. A FailureGroupProfile may have groupBy keys.
func (p *pod) canJoin(profile string) bool {
	if isReserved(profile) {
		return slices.Contains(groupedOwners, p.owner)
	}
	return p.owner != "ReplicaSet" && p.owner != "DaemonSet"
}

// profile is that of the pod, or else that of its namespace, or empty.
func (p *pod) profile() string {
	switch inherited := p.namespaceLabel(groupLabel); {
	case !p.settings.GroupsByLabel():
		return ""
	case has(p.Labels, groupLabel) || !p.canJoin(inherited):
		return p.Labels[groupLabel]
	default:
		return inherited
	}
}

// The rule limits the nodes that a pod fits, and no built-in profile uses it. A FailureGroupProfile with the name
// unattended may, so there it stays unless fusebox-run restarts the command.
func (p *pod) restartsInPlace() bool {
	const label = "fusebox.dev/restart-in-place"
	if choice := cmp.Or(p.Labels[label], p.namespaceLabel(label)); choice != "" {
		return choice != "false"
	}
	unused := isReserved(p.profile()) || p.profile() == "unattended" && p.getsWrapper()
	return !unused || p.Labels[injectLabel] == "true" || p.namespaceLabel(injectLabel) == "true"
}

// annotate lets the autoscaler remove the node, and the agent bypass a mesh, whose proxy would answer for dead peers.
func (p *pod) annotate() {
	delete(p.annotations(), notInjected)
	p.annotations()[agentFrom] = "inject"
	p.appendTo("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes", stateVolume, filesVolume)
	peers := fmt.Sprint(p.settings.PeerPort().ContainerPort)
	if p.namespaceLabel("istio-injection") == "enabled" || p.namespaceLabel("istio.io/rev") != "" ||
		has(p.Labels, "istio.io/rev") || p.Labels["sidecar.istio.io/inject"] == "true" {
		p.appendTo("traffic.sidecar.istio.io/excludeInboundPorts", peers, "7118")
		p.appendTo("traffic.sidecar.istio.io/excludeOutboundPorts", peers, "7443")
	}
	const linkerd = "linkerd.io/inject"
	if has(p.Annotations, linkerd) || has(field[object](p.namespace, "metadata", "annotations"), linkerd) {
		p.appendTo("config.linkerd.io/skip-inbound-ports", peers, "7118")
		p.appendTo("config.linkerd.io/skip-outbound-ports", peers, "7443")
	}
}

func (p *pod) appendTo(annotation string, items ...string) {
	others := slices.DeleteFunc(strings.Split(p.Annotations[annotation], ","), func(old string) bool {
		return old == "" || slices.Contains(items, old)
	})
	p.annotations()[annotation] = strings.Join(append(others, items...), ",")
}

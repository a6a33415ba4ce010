package lint

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"fusebox.dev/plugin/internal/inject"
)

const (
	operatorPort = 7443
	dnsPort      = 53
)

// checkNetwork finds what keeps a pod's agent from its peers or from the operator.
func (l *linter) checkNetwork(pod *inject.Preview) {
	if !pod.HasAgent {
		return
	}
	// A command that is not wrapped has its own finding, which may be this one.
	if pod.LacksClusterDNS && !pod.NotWrapped.Exists() {
		l.add(pod, Warning, ClusterDNSMissing,
			"The pods do not use the cluster's DNS, so their agents cannot find the operator, and join no group.",
			"Set dnsPolicy to ClusterFirstWithHostNet.")
	}
	// NetworkPolicies do not apply to pods in their node's network.
	if !pod.Spec.HostNetwork {
		l.checkNetworkPolicies(pod)
	}
}

// checkNetworkPolicies only warns, because a policy that is not among the files can open the ports.
func (l *linter) checkNetworkPolicies(pod *inject.Preview) {
	isolation := l.isolationOf(pod)
	peers := party{isPeer: true, namespace: field[string](l.object, "metadata", "namespace")}
	operator := party{namespace: l.Settings.OperatorNamespace()}
	peerPort := l.Settings.PeerPort()
	var blocked []string
	need := func(isOpen bool, what string, port int32) {
		if !isOpen {
			blocked = append(blocked, fmt.Sprintf(what, port))
		}
	}
	need(isolation.ingress.allows(peers, peerPort), "from other members on TCP %d", peerPort.ContainerPort)
	need(isolation.egress.allows(peers, peerPort), "to other members on TCP %d", peerPort.ContainerPort)
	need(isolation.egress.allows(operator, corev1.ContainerPort{ContainerPort: operatorPort}), "to the operator on TCP %d", operatorPort)
	need(isolation.egress.allows(party{}, corev1.ContainerPort{ContainerPort: dnsPort, Protocol: corev1.ProtocolUDP}),
		"to DNS on UDP %d", dnsPort)
	policies := "NetworkPolicy " + strings.Join(isolation.names, " and ")
	if len(blocked) > 0 {
		l.add(pod, Warning, PortsBlocked,
			"The agents cannot work, because "+policies+" allows no traffic "+strings.Join(blocked, ", nor ")+".",
			"Add a NetworkPolicy that allows that traffic.")
		return
	}
	served := declaredPorts(pod)
	if l.mayBeMarked(pod) && len(served) > 0 &&
		!slices.ContainsFunc(served, func(port corev1.ContainerPort) bool { return isolation.ingress.allows(operator, port) }) {
		l.add(pod, Warning, PortsBlocked,
			"Under "+policies+", the operator cannot confirm that a pod is silent, so it leaves its Services only when its node's Lease is stale.",
			"Allow ingress from the namespace "+operator.namespace+" on the ports of the pods' Services.")
	}
}

// declaredPorts leaves out the ports of an agent that inject has added.
func declaredPorts(pod *inject.Preview) (ports []corev1.ContainerPort) {
	for _, container := range pod.OwnContainers() {
		ports = append(ports, container.Ports...)
	}
	return ports
}

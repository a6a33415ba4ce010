package lint

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	"fusebox.dev/plugin/internal/inject"
)

// isolation is what the NetworkPolicies among the neighbours allow a pod. What a manifest cannot show counts as allowed.
type isolation struct {
	names           []string
	ingress, egress direction
}

// direction allows everything unless a policy isolates it.
type direction struct {
	isIsolated bool
	rules      []networkingv1.NetworkPolicyEgressRule
	// selectsPod says whether a selector may match the pod, and so the other members.
	selectsPod func(*metav1.LabelSelector) bool
}

// party is the other end of a connection: a member, or a pod in another namespace. A namespace that is not known is empty.
type party struct {
	isPeer    bool
	namespace string
}

func (l *linter) isolationOf(pod *inject.Preview) isolation {
	selectsPod := func(selector *metav1.LabelSelector) bool {
		parsed, err := metav1.LabelSelectorAsSelector(selector)
		return selector == nil || err == nil && l.maySelect(parsed, pod)
	}
	found := isolation{ingress: direction{selectsPod: selectsPod}, egress: direction{selectsPod: selectsPod}}
	for _, each := range l.Neighbours {
		var policy networkingv1.NetworkPolicy
		if each["kind"] != "NetworkPolicy" || each["apiVersion"] != networkingv1.SchemeGroupVersion.String() ||
			runtime.DefaultUnstructuredConverter.FromUnstructured(each, &policy) != nil || !selectsPod(&policy.Spec.PodSelector) {
			continue
		}
		found.add(policy)
	}
	return found
}

// add applies the API server's default: without policyTypes, a policy isolates ingress, and egress if it has such rules.
func (i *isolation) add(policy networkingv1.NetworkPolicy) {
	i.names = append(i.names, policy.Name)
	types := policy.Spec.PolicyTypes
	if len(types) == 0 || slices.Contains(types, networkingv1.PolicyTypeIngress) {
		i.ingress.isIsolated = true
		for _, rule := range policy.Spec.Ingress {
			i.ingress.rules = append(i.ingress.rules, networkingv1.NetworkPolicyEgressRule{Ports: rule.Ports, To: rule.From})
		}
	}
	if len(types) == 0 && len(policy.Spec.Egress) > 0 || slices.Contains(types, networkingv1.PolicyTypeEgress) {
		i.egress.isIsolated = true
		i.egress.rules = append(i.egress.rules, policy.Spec.Egress...)
	}
}

func (d direction) allows(other party, port corev1.ContainerPort) bool {
	return !d.isIsolated || slices.ContainsFunc(d.rules, func(rule networkingv1.NetworkPolicyEgressRule) bool {
		return emptyOrAny(rule.Ports, func(open networkingv1.NetworkPolicyPort) bool { return covers(open, port) }) &&
			emptyOrAny(rule.To, func(peer networkingv1.NetworkPolicyPeer) bool { return d.mayBe(peer, other) })
	})
}

func (d direction) mayBe(peer networkingv1.NetworkPolicyPeer, other party) bool {
	switch {
	case peer.IPBlock != nil:
		return true
	case other.isPeer && !d.selectsPod(peer.PodSelector):
		return false
	case peer.NamespaceSelector == nil:
		return other.isPeer
	}
	selector, err := metav1.LabelSelectorAsSelector(peer.NamespaceSelector)
	if err != nil || other.namespace == "" {
		return true
	}
	terms, _ := selector.Requirements()
	return !slices.ContainsFunc(terms, func(term labels.Requirement) bool {
		return term.Key() == corev1.LabelMetadataName && !term.Matches(labels.Set{term.Key(): other.namespace})
	})
}

func covers(open networkingv1.NetworkPolicyPort, port corev1.ContainerPort) bool {
	protocol := corev1.ProtocolTCP
	if open.Protocol != nil {
		protocol = *open.Protocol
	}
	switch {
	case protocol != cmp.Or(port.Protocol, corev1.ProtocolTCP):
		return false
	case open.Port == nil:
		return true
	case open.Port.Type == intstr.String:
		return open.Port.StrVal == port.Name
	case open.EndPort != nil:
		return open.Port.IntVal <= port.ContainerPort && port.ContainerPort <= *open.EndPort
	default:
		return open.Port.IntVal == port.ContainerPort
	}
}

func emptyOrAny[T any](items []T, holds func(T) bool) bool {
	return len(items) == 0 || slices.ContainsFunc(items, holds)
}

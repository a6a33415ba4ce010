package lint

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

const (
	blocked      = "Warning PortsBlocked"
	serverOn6379 = "containers: [{name: app, ports: [{name: redis, containerPort: 6379}]}]"
)

func server(spec string) string { return with(service("StatefulSet", "", injected), app, spec) }

func networkPolicy(rules string) string {
	return workload("networking.k8s.io/v1 NetworkPolicy", "podSelector: {matchLabels: {app: store}}, "+rules)
}

func TestNetworkPolicyIsReportedOnlyIfItBlocksAPortOfTheAgents(t *testing.T) {
	const (
		dns      = "{ports: [{port: 53, protocol: UDP}]}"
		peers    = "{to: [{podSelector: {}}], ports: [{port: 7946}]}"
		operator = "{to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: fusebox-system}}}]}"
	)
	egress := func(rules ...string) string {
		return "policyTypes: [Egress], egress: [" + strings.Join(rules, ", ") + "]"
	}
	for _, c := range []struct{ rules, want string }{
		{"ingress: []", blocked},
		{"ingress: [{ports: [{port: 6379}]}]", blocked},
		{"ingress: [{ports: [{port: redis}]}]", blocked},
		{"ingress: [{ports: [{port: 7946, protocol: UDP}]}]", blocked},
		{"ingress: [{from: [{podSelector: {matchLabels: {app: client}}}]}]", blocked},
		{"ingress: [{}], egress: [" + dns + "]", blocked},
		{"ingress: [{}]", ""},
		{"ingress: [{ports: [{port: 7946}]}]", ""},
		{"ingress: [{ports: [{port: fusebox-peers}]}]", ""},
		{"ingress: [{ports: [{port: 7000, endPort: 8000}]}]", ""},
		{"ingress: [{from: [{podSelector: {matchLabels: {app: store}}}]}]", ""},
		{"ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]", ""},
		{egress(), blocked},
		{egress(peers, operator), ""},
		{egress(dns, operator), blocked},
		{egress(dns, peers), blocked},
		{egress(dns, peers, with(operator, "fusebox-system", "kube-system")), blocked},
		{egress(dns, peers, "{to: [{podSelector: {}}]}"), blocked},
		{egress(peers, "{ports: [{port: 7443}]}"), blocked},
		{egress(dns, peers, "{to: [{namespaceSelector: {matchLabels: {team: platform}}}]}"), ""},
	} {
		expect(t, c.want, "", with(server(serverOn6379), "name: store", "name: store, namespace: ml"), networkPolicy(c.rules))
	}
}

func TestNetworkPolicyCountsOnlyForThePodsThatItIsolates(t *testing.T) {
	store, closed := server(serverOn6379), networkPolicy("policyTypes: [Ingress, Egress]")
	expect(t, blocked, "Add a NetworkPolicy", store, with(closed, "{matchLabels: {app: store}}", "{}"))
	expect(t, "", "", store, with(closed, "app: store", "app: other"))
	expect(t, "", "", store, with(closed, "name: train", "name: train, namespace: other"))
	expect(t, "", "", service("StatefulSet", "", "app: store"), closed)
	expect(t, "", "", server("hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet, "+app), closed)
}

func TestNetworkPolicyOfTheManualOpensAllThatAgentsNeed(t *testing.T) {
	page, err := os.ReadFile("../../../docs/operate/registries.md")
	if err != nil {
		t.Fatal(err)
	}
	opens := regexp.MustCompile("(?s)```yaml\n(apiVersion: networking.*?)```").FindStringSubmatch(string(page))[1]
	marks := group(selects + ", remediation: {mode: Enforce, podAction: MarkUnready}")
	expect(t, "", "", server(serverOn6379), marks, networkPolicy("policyTypes: [Ingress, Egress]"), opens)
}

func TestPolicyThatKeepsTheOperatorOutIsReportedIfPodsAreMarked(t *testing.T) {
	store, marks := server(serverOn6379), group(selects+", remediation: {mode: Enforce, podAction: MarkUnready}")
	ownNamespace := networkPolicy("ingress: [{from: [{podSelector: {}}]}]")
	expect(t, blocked, "from the namespace fusebox-system", store, marks, ownNamespace)
	expect(t, "", "", store, group(selects), ownNamespace)
	expect(t, "", "", store, marks, ownNamespace, networkPolicy("ingress: [{ports: [{port: redis}]}]"))
}

func TestAgentWithoutTheClustersDNSIsReported(t *testing.T) {
	expect(t, "Warning ClusterDNSMissing", "ClusterFirstWithHostNet", server("hostNetwork: true, "+app))
	expect(t, "Warning ClusterDNSMissing", "", server("dnsPolicy: Default, "+app))
	expect(t, "", "", server("hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet, "+app))
	expect(t, "", "", server("hostNetwork: true, dnsConfig: {nameservers: [10.0.0.10]}, "+app))
}

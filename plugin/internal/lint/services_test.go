package lint

import "testing"

func TestServiceThatPublishesUnreadyPodsIsReportedUnlessItNamesThem(t *testing.T) {
	const warning = "Warning ServiceKeepsFailedPods"
	store := service("StatefulSet", "serviceName: peers,", injected)
	marks := group(selects + ", remediation: {mode: Enforce, podAction: MarkUnready}")
	clients := named("clients", workload("v1 Service", "selector: {app: store}, publishNotReadyAddresses: true"))
	headless := with(clients, "selector:", "clusterIP: None, selector:")

	expect(t, warning, "second Service", store, marks, clients)
	expect(t, warning, "", store, marks, headless)
	expect(t, warning, "", store, marks, with(clients, "clients", "peers"))
	expect(t, "", "", store, marks, with(headless, "clients", "peers"))
	expect(t, "", "", store, marks, with(clients, "true", "false"))
	expect(t, "", "", store, marks, with(clients, "app: store", "statefulset.kubernetes.io/pod-name: store-0"))
	expect(t, "", "", store, marks, with(clients, "app: store", "app: other"))
	expect(t, "", "", store, marks, with(clients, "selector: {app: store},", ""))
	expect(t, "", "", store, marks, with(clients, "name: clients", "name: clients, namespace: other"))
	expect(t, "", "", store, with(marks, "MarkUnready", "None"), clients)
	expect(t, "", "", store, group(selects), clients)
}

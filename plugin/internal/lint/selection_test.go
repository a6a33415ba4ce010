package lint

import "testing"

func TestJobUnderTheSelectorOfServersIsReported(t *testing.T) {
	store, backup := server(app), job(injected, app)
	expect(t, "Warning JobAmongServers", "only the servers have", store, backup, group(selects))
	expect(t, "", "", backup, group(selects))
	expect(t, "", "", store, with(backup, "app: store", "app: backup"), group(selects))
}

func TestGroupInAnotherNamespaceThanItsWorkloadIsReported(t *testing.T) {
	store, here := server(app), group(selects)
	elsewhere := with(here, "name: watch", "name: watch, namespace: other")
	expect(t, "Error NamespaceMismatch", "same metadata.namespace", store, elsewhere)
	expect(t, "", "", store, elsewhere, here)
	expect(t, "", "", store, elsewhere, with(store, "name: store", "name: store, namespace: other"))
}

func TestNamespaceThatIsNotNamedMakesAMismatchAWarning(t *testing.T) {
	sources, settings := parse(t, with(server(app), "name: store", "name: store, namespace: data"), group(selects))
	if report := Files(sources, settings, ""); report.Errors != 0 || report.Warnings != 1 {
		t.Errorf("got %+v, want one warning", report)
	}
}

func TestCheckOfAPortThatThePodsDoNotNameIsReported(t *testing.T) {
	checks := group(selects + ", detection: {application: {tcpSocket: {port: 8080}}}")
	expect(t, "Warning CheckPortUnknown", "Correct the port", server(serverOn6379), checks)
	expect(t, "", "", server(serverOn6379), with(checks, "8080", "6379"))
	expect(t, "", "", server(with(serverOn6379, "ports:", "livenessProbe: {httpGet: {port: 8080}}, ports:")), checks)
	expect(t, "", "", server(app), checks)
}

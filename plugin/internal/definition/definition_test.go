package definition

import (
	"strings"
	"testing"

	"k8s.io/kube-openapi/pkg/validation/spec"

	"fusebox.dev/plugin/internal/manifest"
)

func TestObjectIsRefusedWithItsFieldExactlyIfItBreaksItsDefinition(t *testing.T) {
	const (
		profile = "kind: FailureGroupProfile, metadata: {name: own}, "
		group   = "kind: FailureGroup, metadata: {name: own}, spec: {selector: {matchLabels: {a: b}}, "
	)
	for _, c := range []struct{ text, want string }{
		{profile + "spec: {}", ""},
		{profile + "spec: {extends: unattended, detection: null}", ""},
		{profile, "spec is required"},
		{profile + "spec: {extends: Unattended}", "spec.extends should be one of"},
		{profile + "spec: {extend: training}", "spec.extend is no field"},
		{profile + "spec: {size: 4}", "size is used only with groupBy"},
		{profile + "spec: {detection: {hang: {burnAfterSeconds: 5m}}}", "burnAfterSeconds must be of type integer"},
		{profile + "spec: {detection: {heartbeatIntervalMilliseconds: 1000}}", "must be at least heartbeat"},
		{profile + "spec: {extends: training, detection: {heartbeatIntervalMilliseconds: 1000}}", ""},
		{"kind: FailureGroupProfile, metadata: {name: training}, spec: {}", "are built in"},
		{"kind: FailureGroupProfile, metadata: {name: My_Own}, spec: {}", "metadata.name"},
		{"kind: FailureGroup, metadata: {name: own}, spec: {selector: {}}", "at least one label"},
		{"kind: FailureGroup, metadata: {name: own}", "spec is required"},
		{group + "}, status: {newer: 1}", ""},
		{group + "minMembers: 0}", "spec.minMembers should be greater"},
		{group + "remediation: {maxUnhealthy: 3}}", ""},
		{group + "remediation: {maxUnhealthy: 200%}}", "maxUnhealthy"},
		{group + "detection: {application: {}}}", "spec.detection.application: "},
		{group + `detection: {application: {tcpSocket: {port: 1, send: '\0\xd2\\\r\n', expect: "N|a b\r\n"}}}}`, ""},
		{group + `detection: {application: {tcpSocket: {port: 1, send: PING}}}}`, "send needs expect"},
		{group + `detection: {application: {tcpSocket: {port: 1, send: "\xd2", expect: ok}}}}`, "in single quotes"},
		{group + `detection: {application: {tcpSocket: {port: 1, expect: '\x2'}}}}`, "expect takes ASCII text"},
		{group + `detection: {application: {tcpSocket: {port: 1, expect: 'a||b'}}}}`, "both sides of each bar"},
	} {
		documents, err := manifest.Parse([]byte("{apiVersion: fusebox.dev/v1alpha1, " + c.text + "}"))
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(Faults(documents[0].Object), "\n"); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.text, got, c.want)
		}
	}
}

func TestEveryRuleCompilesWithoutTheFunctionsThatKubernetesAdds(t *testing.T) {
	var compile func(spec.Schema)
	compile = func(schema spec.Schema) {
		brokenRules("", &schema, nil)
		for _, property := range schema.Properties {
			compile(property)
		}
		if schema.Items != nil {
			compile(*schema.Items.Schema)
		}
	}
	for _, each := range byKind() {
		compile(each.Versions[0].Schema.OpenAPIV3Schema)
	}
}

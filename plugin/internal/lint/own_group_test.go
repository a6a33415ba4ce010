package lint

import (
	"fmt"
	"strings"
	"testing"
)

const (
	injected = "app: store, fusebox.dev/inject: 'true'"
	selects  = "selector: {matchLabels: {app: store}}"
)

func named(name, text string) string { return with(text, "name: train", "name: "+name) }

func service(kind, size, labels string) string {
	return named("store", workload("apps/v1 "+kind, size+" template: "+template(labels, app)))
}

func group(spec string) string {
	return named("watch", workload("fusebox.dev/v1alpha1 FailureGroup", spec))
}

func TestSelectorIsWrongOnlyBesideAWorkloadThatLacksAGroup(t *testing.T) {
	typo, store := group("selector: {matchLabels: {app: stor}}"), service("StatefulSet", "", injected)
	plain := service("Deployment", "", "app: store")
	expect(t, "", "", store, group(selects))
	expect(t, "Error SelectorMismatch", "delete an existing FailureGroup", store, typo)
	expect(t, "Error SelectorMismatch", "", plain, with(typo, "watch", "store"))
	expect(t, "Warning SelectorMismatch", "", plain, typo, namespace("labels: {fusebox.dev/inject: 'true'}"))
	expect(t, "", "", typo)
	expect(t, "", "", plain, typo)
	expect(t, "", "", store, typo, with(group(selects), "watch", "other"))
	expect(t, "", "", store, with(typo, "name: watch", "name: watch, namespace: other"))
	expect(t, "Error InvalidObject", "", store, group("selector: {}"))
}

func TestMinMembersAboveTheDefaultMustNotExceedTheSelectedPods(t *testing.T) {
	for _, kind := range []string{"StatefulSet", "Deployment"} {
		for _, c := range []struct {
			size       string
			minMembers int
			want       string
		}{
			{"replicas: 3,", 4, "Error MinMembersTooHigh"},
			{"replicas: 1,", 3, "Error MinMembersTooHigh"},
			{"replicas: 3,", 3, ""},
			{"replicas: 1,", 2, ""},
			{"replicas: 0,", 2, ""},
			{"", 4, ""},
		} {
			expect(t, c.want, "", service(kind, c.size, injected), group(fmt.Sprint(selects, ", minMembers: ", c.minMembers)))
		}
	}
	three := service("StatefulSet", "replicas: 3,", injected)
	expect(t, "", "", three, three, group(selects+", minMembers: 6"))
	expect(t, "Error MinMembersTooHigh", "to 6,", three, three, group(selects+", minMembers: 7"))
	expect(t, "", "", three, service("DaemonSet", "", injected), group(selects+", minMembers: 7"))
}

func TestRepairNeedsAModeUnlessItIsADefault(t *testing.T) {
	for spec, want := range map[string]string{
		"remediation: {podAction: Evict, nodeAction: Cordon}":                "Error RepairNotApplied",
		"remediation: {podAction: Restart}":                                  "Error RepairNotApplied",
		"remediation: {mode: Observe, actOnPeersOnly: true}":                 "Error RepairNotApplied",
		"fate: RestartContainers":                                            "Error RepairNotApplied",
		"remediation: {mode: Observe, podAction: Restart, nodeAction: None}": "",
		"remediation: {mode: DryRun, podAction: Evict}":                      "",
		"remediation: {mode: Enforce, nodeAction: Cordon}":                   "",
	} {
		expect(t, want, "", group(selects+", "+spec))
	}
}

func TestSelectedPodsNeedAnAgentWhichTheirNamespaceMayGive(t *testing.T) {
	plain := service("StatefulSet", "", "app: store")
	expect(t, "Warning AgentMissing", "fusebox.dev/inject", plain, group(selects))
	expect(t, "Error AgentMissing", "fusebox.dev/inject", plain, group(selects), namespace(""))
	expect(t, "Error AgentMissing", "", service("StatefulSet", "", with(injected, "true", "false")), group(selects))
	expect(t, "", "", plain, group(selects), namespace("labels: {fusebox.dev/inject: 'true'}"))
	expect(t, "Error MistypedKey", "", service("StatefulSet", "", with(injected, ".dev", ".io")), group(selects))
}

func TestFrozenPodIsAnOpenQuestionWithoutActOnPeersOnly(t *testing.T) {
	for remediation, want := range map[string]bool{
		"mode: Enforce": true, "mode: Enforce, actOnPeersOnly: true": false, "mode: Enforce, podAction: None": false, "": false,
	} {
		sources, settings := parse(t, service("StatefulSet", "", injected), group(selects+", remediation: {"+remediation+"}"))
		if report := Files(sources, settings, ""); strings.Contains(fmt.Sprint(report), "actOnPeersOnly") != want || report.Warnings > 0 {
			t.Errorf("%s: got %v", remediation, report)
		}
	}
}

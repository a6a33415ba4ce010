package lint

import (
	"fmt"
	"strings"
	"testing"
)

func TestLargeLimitWithoutTheRulesForGivingUpGetsTheMissingOnes(t *testing.T) {
	const (
		pod = "parallelism: 2, template: {metadata: {labels: {fusebox.dev/group: training, fusebox.dev/run: torchrun}}, " +
			"spec: {restartPolicy: %s, containers: [{name: app, command: [work]}]}}"
		fatal      = "podFailurePolicy: {rules: [" + ignoreDisruption + ", " + failJob + "]}"
		ignoresAll = "podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: NotIn, values: [1]}}]}"
	)
	plain := func(restartPolicy, spec string) string {
		return workload("batch/v1 Job", spec+", "+fmt.Sprintf(pod, restartPolicy))
	}
	inSet := func(policy, spec string) string {
		return workload("jobset.x-k8s.io/v1alpha2 JobSet", "failurePolicy: {"+policy+"}, replicatedJobs: "+
			"[{name: a, template: {spec: {backoffLimit: 0, "+spec+", "+fmt.Sprintf(pod, "Never")+"}}}]")
	}
	for _, c := range []struct {
		text            string
		ofJob, ofJobSet bool
	}{
		{plain("Never", "backoffLimit: 30"), false, false},
		{plain("Never", "backoffLimit: 31"), true, false},
		{plain("Never", "backoffLimit: 31, podFailurePolicy: {rules: ["+ignoreDisruption+"]}"), true, false},
		{plain("Never", "backoffLimit: 31, "+fatal), false, false},
		{plain("Never", ignoresAll), true, false},
		{plain("OnFailure", "backoffLimit: 100"), false, false},
		{inSet("maxRestarts: 3", "completions: 2"), false, false},
		{inSet("maxRestarts: 100", "completions: 2"), true, true},
		{inSet("maxRestarts: 100", fatal), false, true},
		{inSet("maxRestarts: 100, rules: ["+failJobSet+"]", "completions: 2"), true, false},
		{inSet("maxRestarts: 100, rules: ["+failJobSet+"]", fatal), false, false},
		{inSet("rules: [{action: RestartJobSetAndIgnoreMaxRestarts}]", "completions: 2"), true, true},
	} {
		sources, settings := parse(t, c.text)
		var remedy string
		for _, finding := range Object(sources[0].Object, Surroundings{Settings: settings}) {
			if finding.Reason == EndsLate {
				remedy = finding.Remedy
			}
		}
		if strings.Contains(remedy, failJob) != c.ofJob || strings.Contains(remedy, failJobSet) != c.ofJobSet {
			t.Errorf("%s: got the remedy %q", c.text, remedy)
		}
	}
}

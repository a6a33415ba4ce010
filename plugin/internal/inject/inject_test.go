package inject

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"fusebox.dev/plugin/internal/manifest"
)

const podSpec = "spec: {containers: [{name: app, command: [work]}]}"

// workload returns an object of the kind "API-VERSION KIND". POD in its spec stands for a pod's spec.
func workload(t *testing.T, kind, spec string) object {
	t.Helper()
	version, name, _ := strings.Cut(kind, " ")
	spec = strings.ReplaceAll(spec, "POD", podSpec)
	documents, err := manifest.Parse(fmt.Appendf(nil, "{apiVersion: %s, kind: %s, spec: {%s}}", version, name, spec))
	if err != nil {
		t.Fatal(err)
	}
	return documents[0].Object
}

func injectWith(t *testing.T, target object, group, run string) string {
	t.Helper()
	settings, err := Defaults()
	if err != nil {
		t.Fatal(err)
	}
	unknown := func(string) (object, error) { return nil, nil }
	lines, err := (&Injector{Settings: settings, Group: group, Run: run, FindNamespace: unknown}).Inject(target)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(lines, "\n")
}

func TestTemplateIsTreatedLikeThePodThatItsControllerMakes(t *testing.T) {
	for _, c := range []struct {
		kind, spec            string
		agents, wrapped, jobs int
	}{
		{"apps/v1 Deployment", "template: {POD}", 1, 1, 0},
		{"apps/v1 DaemonSet", "template: {POD}", 1, 1, 0},
		{"apps/v1 ReplicaSet", "template: {POD}", 1, 1, 0},
		{"v1 ReplicationController", "template: {POD}", 1, 1, 0},
		{"batch/v1 CronJob", "jobTemplate: {spec: {template: {POD}}}", 1, 1, 1},
		{"leaderworkerset.x-k8s.io/v1 LeaderWorkerSet", "leaderWorkerTemplate: {leaderTemplate: {POD}, workerTemplate: {POD}}", 2, 2, 0},
		{"kubeflow.org/v1 PyTorchJob", "pytorchReplicaSpecs: {Master: {template: {POD}}, Worker: {restartPolicy: Always, template: {POD}}}", 2, 2, 1},
		{"jobset.x-k8s.io/v1alpha2 JobSet", "replicatedJobs: [{name: model-initializer, template: {spec: {template: {POD}}}}, " +
			"{name: node, template: {spec: {template: {POD}}}}]", 2, 1, 1},
		{"kubeflow.org/v2beta1 MPIJob", "mpiReplicaSpecs: {Launcher: {template: {POD}}}", 1, 0, 0},
		{"ray.io/v1 RayCluster", "headGroupSpec: {template: {POD}}, workerGroupSpecs: [{template: {POD}}]", 2, 0, 0},
		{"batch.volcano.sh/v1alpha1 Job", "tasks: [{name: a, template: {POD}}]", 1, 1, 0},
		{"example.com/v1 Own", "template: {metadata: {labels: {fusebox.dev/inject: 'true'}}, POD}", 1, 1, 0},
	} {
		target := workload(t, c.kind, c.spec)
		injectWith(t, target, "", "plain")
		count := func(word string) int { return strings.Count(fmt.Sprint(target), word) }
		got, want := [3]int{count(agentName), count(runProgram), count("--wait-for-all")}, [3]int{c.agents, c.wrapped, c.jobs}
		if got != want {
			t.Errorf("%s: got %v agents, wrapped commands and jobs; want %v", c.kind, got, want)
		}
	}
}

func TestWorkloadThatMustNotChangeIsLeftAloneWithTheReason(t *testing.T) {
	for _, c := range []struct{ kind, spec, reason string }{
		{"batch/v1 Job", "template: {metadata: {labels: {fusebox.dev/inject: 'false'}}, POD}", "inject=false"},
		{"apps/v1 Deployment", "template: {POD}", "makes no group for this kind"},
		{"batch/v1 Job", "template: {POD}", onePod},
		{"apps/v1 StatefulSet", "template: {POD}", onePod},
		{"kubeflow.org/v1 PyTorchJob", "pytorchReplicaSpecs: {Master: {template: {POD}}}", onePod},
		{"leaderworkerset.x-k8s.io/v1 LeaderWorkerSet", "replicas: 2, leaderWorkerTemplate: {workerTemplate: {POD}}", onePod},
		{"batch/v1 CronJob", "jobTemplate: {spec: {parallelism: 2, completions: 3, template: {POD}}}", notTogether},
		{"jobset.x-k8s.io/v1alpha2 JobSet", "replicatedJobs: [{name: a, template: {spec: {template: {POD}}}}, " +
			"{name: b, dependsOn: [{name: a}], template: {spec: {template: {POD}}}}]", notTogether},
		{"example.com/v1 Policy", "pattern: {template: {POD}}", "this kind is not known"},
		{"trainer.kubeflow.org/v1alpha1 TrainJob", "trainer: {command: [work]}", "move the command to the runtime"},
	} {
		target := workload(t, c.kind, c.spec)
		outcome := injectWith(t, target, "training", "torchrun")
		if !strings.Contains(outcome, c.reason) || !reflect.DeepEqual(target, workload(t, c.kind, c.spec)) {
			t.Errorf("%s\n%v", outcome, target)
		}
	}
}

func TestLabelsAddedLaterGiveTheSameResultAsAtOnce(t *testing.T) {
	const spec = "parallelism: 2, template: {POD}"
	atOnce, later := workload(t, "batch/v1 Job", spec), workload(t, "batch/v1 Job", spec)
	injectWith(t, atOnce, "serving", "plain")
	injectWith(t, later, "", "")
	injectWith(t, later, "serving", "")
	injectWith(t, later, "", "plain")
	if !reflect.DeepEqual(atOnce, later) {
		t.Errorf("at once: %v\nlater: %v", atOnce, later)
	}
}

func TestOnlyAWrappedContainerWithoutProbesOrNeighboursStartsWithItsAgent(t *testing.T) {
	const action = "{exec: {command: [check]}}"
	for containers, early := range map[string]bool{
		"{name: app, command: [work]}":                                         true,
		"{name: app, command: [work], lifecycle: {preStop: " + action + "}}":   true,
		"{name: app, command: [work], lifecycle: {postStart: " + action + "}}": false,
		"{name: app, command: [work], startupProbe: " + action + "}":           false,
		"{name: app, command: [work], livenessProbe: " + action + "}":          false,
		"{name: app, command: [work], readinessProbe: " + action + "}":         false,
		"{name: app, command: [work]}, {name: exporter}":                       false,
		"{name: app}": false,
	} {
		target := workload(t, "batch/v1 Job", "parallelism: 2, template: {spec: {containers: ["+containers+"]}}")
		injectWith(t, target, "training", "plain")
		agent := agentOf(field[object](target, "spec", "template", "spec"))
		if has(agent, "startupProbe") == early || has(child(agent, "lifecycle"), "postStart") != early {
			t.Errorf("%s: got the agent %v", containers, agent)
		}
	}
}

func TestWrappedContainerWaitsForItsAgentUnderAChartWithoutTheHook(t *testing.T) {
	settings, err := Defaults()
	if err != nil {
		t.Fatal(err)
	}
	delete(settings.chart, "wrappedPostStart")
	target := workload(t, "batch/v1 Job", "parallelism: 2, template: {POD}")
	unknown := func(string) (object, error) { return nil, nil }
	_, err = (&Injector{Settings: settings, Group: "training", Run: "plain", FindNamespace: unknown}).Inject(target)
	if text := fmt.Sprint(target); err != nil || !strings.Contains(text, runProgram) || strings.Contains(text, "postStart") {
		t.Error(err, text)
	}
}

func TestAgentOfAnotherVersionGetsNeitherProbeNorWrapper(t *testing.T) {
	const spec = "parallelism: 2, template: {spec: {" +
		"containers: [{name: app, command: [work]}], initContainers: [{name: fusebox-agent, image: old}]}}"
	target := workload(t, "batch/v1 Job", spec)
	injectWith(t, target, "serving", "plain")
	delete(field[object](target, "spec", "template"), "metadata")
	if !reflect.DeepEqual(target, workload(t, "batch/v1 Job", spec)) {
		t.Error(target)
	}
}

func TestTemplateWithoutACommandLosesTheRestartRuleOnlyIfATrainJobSuppliesOne(t *testing.T) {
	settings, err := Defaults()
	if err != nil {
		t.Fatal(err)
	}
	settings.agent[restartRules] = []any{"rule"}
	unknown := func(string) (object, error) { return nil, nil }
	const spec = "template: {metadata: {labels: {fusebox.dev/group: unattended}}, spec: {containers: [{name: node}]}}"
	for kind, hasRule := range map[string]bool{"batch/v1 Job": true, "trainer.kubeflow.org/v1alpha1 TrainingRuntime": false} {
		target := workload(t, kind, spec)
		_, err = (&Injector{Settings: settings, Run: "plain", FindNamespace: unknown}).Inject(target)
		if text := fmt.Sprint(target); err != nil || strings.Contains(text, restartRules) != hasRule || !strings.Contains(text, agentFrom) {
			t.Error(err, text)
		}
	}
}

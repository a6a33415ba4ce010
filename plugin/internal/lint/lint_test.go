package lint

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"fusebox.dev/plugin/internal/inject"
	"fusebox.dev/plugin/internal/manifest"
)

const (
	both = "fusebox.dev/group: training, fusebox.dev/run: plain"
	app  = "containers: [{name: app, command: [work]}]"
	gpu  = "resources: {limits: {nvidia.com/gpu: 1}}"
	two  = "containers: [{name: a, command: [ship]}, {name: b, command: [work], %s}]"
)

func template(labels, spec string) string {
	return fmt.Sprintf("{metadata: {labels: {%s}}, spec: {%s}}", labels, spec)
}

func workload(kind, spec string) string {
	version, name, _ := strings.Cut(kind, " ")
	return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: train}, spec: {%s}}", version, name, spec)
}

func job(labels, spec string) string {
	return workload("batch/v1 Job", "parallelism: 2, template: "+template(labels, spec))
}

func with(text, old, replacement string) string { return strings.Replace(text, old, replacement, 1) }

func annotated(text, annotations string) string {
	return with(text, "{metadata: {labels", "{metadata: {annotations: {"+annotations+"}, labels")
}

func role(name, fields, labels string) string {
	return fmt.Sprintf("{name: %s, replicas: 2, template: {spec: {template: %s}}, %s}", name, template(labels, app), fields)
}

func jobSet(roles ...string) string {
	return workload("jobset.x-k8s.io/v1alpha2 JobSet", "replicatedJobs: ["+strings.Join(roles, ", ")+"]")
}

func pyTorchJob(master, worker string) string {
	return workload("kubeflow.org/v1 PyTorchJob", "pytorchReplicaSpecs: {Master: {template: "+master+"}, Worker: {template: "+worker+"}}")
}

func parse(t *testing.T, texts ...string) (sources []Source, settings *inject.Settings) {
	t.Helper()
	documents, err := manifest.Parse([]byte(strings.Join(texts, "\n---\n")))
	if err == nil {
		settings, err = inject.Defaults()
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, each := range manifest.Objects(documents...) {
		sources = append(sources, Source{Object: each})
	}
	return sources, settings
}

// expect checks the documents in the namespace ml. The wanted findings read "Severity Reason", separated by commas.
func expect(t *testing.T, want, remedy string, texts ...string) {
	t.Helper()
	sources, settings := parse(t, texts...)
	before := runtime.DeepCopyJSON(sources[0].Object)
	var got []string
	var remedies string
	for _, each := range Files(sources, settings, "ml").Objects {
		for _, finding := range each.Findings {
			got, remedies = append(got, fmt.Sprint(finding.Severity, " ", finding.Reason)), remedies+finding.Remedy
		}
	}
	if strings.Join(got, ", ") != want || !strings.Contains(remedies, remedy) || !reflect.DeepEqual(before, sources[0].Object) {
		t.Errorf("%s\ngot  %q %s\nwant %q %s", texts, got, remedies, want, remedy)
	}
}

func namespace(metadata string) string {
	return "{apiVersion: v1, kind: Namespace, metadata: {name: ml, " + metadata + "}}"
}

func TestMisspeltLabelGetsTheSpellingThatWasMeant(t *testing.T) {
	for _, c := range []struct{ labels, want, remedy string }{
		{"fusebox.dev/gruop: training", "Error MistypedKey", "to fusebox.dev/group."},
		{"fusebox.dev/profile: training", "Error MistypedKey", "to fusebox.dev/group."},
		{"fusbox.dev/Inject: 'true'", "Error MistypedKey", "to fusebox.dev/inject."},
		{"fusebox-group: training", "Warning MistypedKey", "to fusebox.dev/group."},
		{"fusebox.dev/enabled: 'true'", "Warning MistypedKey", "Remove it."},
		{"fusebox.dev/inject: enabled", "Error MistypedValue", `to "true"`},
		{"fusebox.dev/inject: 'True'", "Error MistypedValue", `to "true"`},
		{"fusebox.dev/inject: disabled", "Error MistypedValue", `to "false"`},
		{"fusebox.dev/inject: True", "Error Unreadable", "in quotes"},
		{"fusebox.dev/group: training, fusebox.dev/run: Torchrun", "Error MistypedValue", "to torchrun."},
		{"fusebox.dev/group: training, fusebox.dev/run: 'true'", "Error MistypedValue", "or to plain"},
		{"fusebox.dev/group: ''", "Error MistypedValue", "name of a FailureGroupProfile"},
		{"fusebox.dev/group: trainig", "Warning MistypedValue", "to training."},
		{"fusebox.dev/group: serve", "Warning MistypedValue", "to serving."},
		{"fusebox.dev/group: 'false'", "Warning MistypedValue", "Remove the label."},
		{"fusebox.dev/group: patient, app: fusebox, fusebox-group: a", "", ""},
	} {
		expect(t, c.want, c.remedy, job(c.labels, app))
	}
}

func profile(spec string) string {
	return with(workload("fusebox.dev/v1alpha1 FailureGroupProfile", spec), "name: train", "name: training2")
}

func TestProfileInTheFilesCountsAndIsValidated(t *testing.T) {
	wrapped := job(with(both, "training", "training2"), app)
	expect(t, "Warning PodsNotReplaceable", "", job("fusebox.dev/group: training2", app), profile("extends: unattended"))
	expect(t, "Error InvalidObject", "", wrapped, profile("extends: Unattended"))
	expect(t, "", "", wrapped, profile("detection: {hang: {burnAfterSeconds: 900}}"))
	expect(t, "", "", wrapped, profile("detection: {suspicionTimeoutMilliseconds: 500}"))
}

func TestGroupTakesThePlaceOfACreatedOneOnlyIfItMaySelectThePods(t *testing.T) {
	alone := workload("batch/v1 Job", "template: "+template(both+", app: train", app))
	for labels, want := range map[string]string{
		"app: train": "", "job-name: train": "", "batch.kubernetes.io/controller-uid: x": "",
		"app: store": "Error GroupNotCreated", "team: a": "Error GroupNotCreated", "job-name: train-2": "Error GroupNotCreated",
	} {
		expect(t, want, "", alone, workload("fusebox.dev/v1alpha1 FailureGroup", "selector: {matchLabels: {"+labels+"}}"))
	}
}

func TestOptionsAreJudgedByTheParserOfTheSupervisor(t *testing.T) {
	const options = "fusebox.dev/run-options: "
	byHand := func(words string) string { return job(both, with(app, "work", words)) }
	expect(t, "", "", annotated(job(both, app), options+"--save-within 90s --on-hang=/bin/dump"))
	for _, dropped := range []string{"--save-within=90", "--save_within=90s", "'--error-lines=0, --warm'", "--help"} {
		expect(t, "Error OptionIgnored", "90s", annotated(job(both, app), options+dropped))
	}
	expect(t, "Error OptionIgnored", "Move its options", annotated(byHand("fusebox-run, work"), options+"--warm"))
	expect(t, "Error InvalidOption", "", byHand("fusebox-run, --grace=5, work"))
}

func TestHostfileThatAManifestNamesIsNotRead(t *testing.T) {
	sources, settings := parse(t, annotated(job(both, app), "fusebox.dev/run-options: --members=./absent"))
	if found := Object(sources[0].Object, Surroundings{Settings: settings}); len(found) != 1 || strings.Contains(found[0].Message, "open") {
		t.Errorf("got %v", found)
	}
}

func TestWhatAFileCannotShowIsNotCheckedAndIsNoFinding(t *testing.T) {
	for text, want := range map[string]string{
		job(with(both, "training", "patient"), app):                                               "the profile patient",
		job(both, with(app, "work", "sh, -c, 'exec fusebox-run work'")):                           "the options",
		job(both, with(app, "work", "fusebox-run, --grace=$(GRACE), work")):                       "the options",
		with(job(both, app), "parallelism", "backoffLimit: $N, parallelism"):                      "backoffLimit is no number",
		workload("example.com/v1 Wrapper", "parts: [{template: "+job(both, app)+"}]"):             "whether the pods get a group",
		workload("batch.volcano.sh/v1alpha1 Job", "tasks: [{template: "+template(both, app)+"}]"): "the retry policy",
		workload("trainer.kubeflow.org/v1alpha1 TrainingRuntime",
			"template: "+with(jobSet(role("node", "", both)), app, "containers: [{name: node}]")): "if the TrainJob gives one",
	} {
		sources, settings := parse(t, text)
		if got := Files(sources, settings, "").Objects[0]; len(got.Findings) > 0 || !strings.Contains(fmt.Sprint(got.NotChecked), want) {
			t.Errorf("%s: got %v, want only %q", text, got, want)
		}
	}
}

func TestLabelIsMisplacedOnlyWhereNoPodTemplateHasIt(t *testing.T) {
	onTop := func(text string) string { return with(text, "name: train", "name: train, labels: {"+both+"}") }
	expect(t, "Error MisplacedLabel", "Move them to spec.template.metadata.labels.", onTop(job("", app)))
	expect(t, "", "", onTop(job(both, app)))
	expect(t, "", "", onTop(workload("v1 Service", "")))
	expect(t, "Warning MisplacedLabel", "its runtime's", onTop(workload("trainer.kubeflow.org/v1alpha1 TrainJob", "")))
	expect(t, "Error MisplacedLabel", "to spec.template.metadata.annotations.", job(both+", fusebox.dev/run-options: x", app))
	expect(t, "Error MisplacedLabel", "Move them to spec.replicatedJobs[1].template.spec.template.metadata.labels.",
		jobSet(role("a", "", ""), with(role("b", "", ""), "{spec:", "{metadata: {labels: {"+both+"}}, spec:")))
	expect(t, "Error MisplacedLabel", "each pod template", namespace("labels: {"+both+"}"))
	expect(t, "Error MisplacedLabel", "to metadata.labels.", namespace("annotations: {fusebox.dev/group: training}"))
}

func TestRunLabelAloneIsJudgedByWhatIsKnownOfTheNamespace(t *testing.T) {
	alone := job("fusebox.dev/run: plain", app)
	expect(t, "Warning GroupLabelMissing", "", alone)
	expect(t, "Error GroupLabelMissing", "", alone, namespace(""))
	expect(t, "", "", alone, namespace("labels: {fusebox.dev/group: training}"))
	expect(t, "", "", job(both+", fusebox.dev/inject: 'false'", app))
}

func TestWrappedContainerIsDoubtedUnlessItIsNamedAndHasTheDevices(t *testing.T) {
	const name = inject.DefaultContainer + ": "
	expect(t, "Warning ContainerGuessed", name+"a.", job(both, fmt.Sprintf(two, "")))
	expect(t, "Warning ContainerGuessed", "", annotated(job(both, fmt.Sprintf(two, "")), name+"absent"))
	expect(t, "Warning ContainerGuessed", "", job(both, fmt.Sprintf(two, with(gpu, "1", "0"))))
	expect(t, "Error DeviceContainerNotWrapped", name+"b.", job(both, fmt.Sprintf(two, gpu)))
	expect(t, "Error DeviceContainerNotWrapped", name+"b.", job(both, fmt.Sprintf(two, "resources: {claims: [{name: c}]}")))
	expect(t, "Error DeviceContainerNotWrapped", "Move fusebox-run", job(both, with(fmt.Sprintf(two, gpu), "ship", "fusebox-run, ship")))
	expect(t, "", "", job(both, with(fmt.Sprintf(two, ""), "[ship]", "[ship], "+gpu)))
	expect(t, "", "", annotated(job(both, fmt.Sprintf(two, gpu)), name+"b"))
	expect(t, "", "", job(both, with(fmt.Sprintf(two, ""), "work", "fusebox-run, work")))
}

func TestPodTemplateThatDefeatsARestartIsFound(t *testing.T) {
	probed := func(probe string) string { return with(app, "command", "livenessProbe: {"+probe+"}, command") }
	waits := func(script string) string {
		return app + ", initContainers: [{name: w, command: [sh, -c, '" + script + "']}]"
	}
	for _, c := range []struct{ spec, want string }{
		{app + ", nodeSelector: {kubernetes.io/os: windows}", "Error AgentMissing"},
		{app + ", initContainers: [{name: fusebox-agent}]", "Error CommandNotWrapped"},
		{with(app, "command", "args"), "Error CommandNotWrapped"},
		{with(app, "command", "resources: {limits: {memory: 16GB}}, command"), "Error Unreadable"},
		{probed("failureThreshold: 59"), "Warning LivenessProbe"},
		{probed("failureThreshold: 60"), ""},
		{probed("httpGet: {path: /healthz, port: 7118}"), ""},
		{probed("httpGet: {path: /healthz, port: 8080}"), "Warning LivenessProbe"},
		{waits("until nc -z $MASTER_ADDR 80; do sleep 1; done"), "Warning InitContainerWaits"},
		{waits("while ! curl train-0.train; do sleep 1; done"), "Warning InitContainerWaits"},
		{waits("until curl storage; do sleep 1; done"), ""},
	} {
		expect(t, c.want, "", job(both, c.spec))
	}
}

func TestWorkloadThatGetsNoWholeGroupIsFound(t *testing.T) {
	labelled, watched := template(both, app), template("fusebox.dev/group: training", app)
	for _, c := range []struct{ text, want string }{
		{workload("apps/v1 Deployment", "replicas: 2, template: "+labelled), "Error GroupNotCreated"},
		{workload("apps/v1 Deployment", "template: "+template("fusebox.dev/group: by-run", app)), ""},
		{workload("batch/v1 Job", "template: "+labelled), "Error GroupNotCreated"},
		{workload("batch/v1 Job", "parallelism: 2, completions: 9, template: "+labelled), "Error GroupNotCreated"},
		{workload("batch/v1 Job", "parallelism: '${N}', template: "+labelled), "Warning Unreadable"},
		{workload("batch/v1 Job", "template: {"+app+"}"), "Error Unreadable"},
		{workload("kubeflow.org/v1 TFJob", "tfReplicaSpecs: {Worker: {template: "+labelled+"}}"), "Error CommandNotWrapped"},
		{jobSet(role("a", "", both), role("b", "dependsOn: [{name: a}]", both)), "Error PodsLeftOut"},
		{jobSet(role("a", "", both), role("b", "dependsOn: [{name: a}]", "")), ""},
		{pyTorchJob(template("", app), labelled), "Error AgentMissing"},
		{pyTorchJob(watched, labelled), "Warning PartlyWrapped"},
		{pyTorchJob(watched, watched), ""},
		{pyTorchJob(with(labelled, "command", "readinessProbe: {}, command"), labelled), "Error SteppedAside"},
		{workload("leaderworkerset.x-k8s.io/v1 LeaderWorkerSet", "startupPolicy: LeaderReady, leaderWorkerTemplate: "+
			"{size: 2, workerTemplate: "+with(watched, "training", "serving")+"}"), "Error ReadinessNotApplied"},
		{"{apiVersion: v1, kind: Pod, metadata: {labels: {" + both + "}, ownerReferences: [{kind: Job}]}, spec: {" + app + "}}", ""},
	} {
		expect(t, c.want, "", c.text)
	}
}

func TestPolicyThatForbidsARestartOrAReplacementIsFound(t *testing.T) {
	limited := func(profile, policy, spec string) string {
		return with(job(with(both, "training", profile), spec), "parallelism", policy+", parallelism")
	}
	for _, c := range []struct{ text, want string }{
		{limited("training", "backoffLimit: 0", app), ""},
		{annotated(limited("unattended", "backoffLimit: 0", app), "fusebox.dev/run-options: --restarts=3"), "Error EndsAtReplacement"},
		{limited("unattended", "backoffLimit: 0", app), "Error PodsNotReplaceable"},
		{limited("unattended", "backoffLimit: 24", app), "Warning EndsAtReplacement"},
		{limited("unattended", "backoffLimit: 25", app), ""},
		{limited("unattended", "podFailurePolicy: {}", app), "Warning EndsAtReplacement"},
		{limited("unattended", "backoffLimit: 25", app+", nodeName: a"), "Error PodsNotReplaceable"},
		{limited("unattended", "backoffLimit: 25", app+", tolerations: [{operator: Exists}]"), "Warning PodsNotReplaceable"},
		{with(jobSet(role("a", "", with(both, "training", "unattended"))), "replicatedJobs", "failurePolicy: {maxRestarts: 3}, replicatedJobs"), ""},
	} {
		expect(t, c.want, "", c.text)
	}
}

func TestInjectedWorkloadHasTheFindingsOfItsOriginal(t *testing.T) {
	for _, spec := range []string{
		app, app + ", hostNetwork: true", fmt.Sprintf(two, ""), fmt.Sprintf(two, gpu),
		with(app, "command", "args"), with(app, "work", "sh, -c, 'torchrun a; echo done'"),
	} {
		sources, settings := parse(t, job(both, spec))
		reasons := func() (found []Reason) {
			for _, finding := range Object(sources[0].Object, Surroundings{Settings: settings}) {
				found = append(found, finding.Reason)
			}
			return found
		}
		before := reasons()
		unknown := func(string) (manifest.Object, error) { return nil, nil }
		if _, err := (&inject.Injector{Settings: settings, FindNamespace: unknown}).Inject(sources[0].Object); err != nil {
			t.Fatal(err)
		}
		if after := reasons(); !reflect.DeepEqual(before, after) {
			t.Errorf("%s: %v before, %v after", spec, before, after)
		}
	}
}

package options

import (
	"io"
	"strings"
	"testing"
	"time"
)

func wrapped(t *testing.T, annotation, maxRestarts, command string) (o Options, log []string) {
	t.Helper()
	words := strings.Fields("--torchrun --restarts=3 --grace=30s -- " + command)
	environment := func(name string) string {
		return map[string]string{LabelVariable: annotation, "PET_MAX_RESTARTS": maxRestarts}[name]
	}
	label, err := Parse(words, environment, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	o = ByLabel(label, words, environment, func(line string) { log = append(log, line) })
	return o, log
}

func TestAnnotationWinsOverTheLabelAndAServerWaitsForADay(t *testing.T) {
	o, log := wrapped(t, "--grace 1m\r\n--warm-import=cv2 --warm --on-hang='py-spy dump --pid 1' --save-within=2m\n", "", "serve -- x")
	if o.Grace != time.Minute || !o.Warm || o.OnHang != "py-spy dump --pid 1" || !o.Server || o.Wait != 24*time.Hour ||
		len(o.Command) != 3 || log != nil {
		t.Errorf("%+v, %q", o, log)
	}
}

func TestInvalidOptionInTheAnnotationGetsOneLineAndTheOthersApply(t *testing.T) {
	for _, invalid := range []string{"--typo", "--grace=5", "--grace", "warm", "--", "--help", "--version", "--prestop", "--members=a,b"} {
		if o, log := wrapped(t, invalid+" --restarts=0", "", "train"); o.Restarts != 0 || o.Command[0] != "train" || len(log) != 1 {
			t.Errorf("%s: %+v, %q", invalid, o, log)
		}
	}
}

func TestRestartsOfTorchrunAreTakenOverWithTheirNumber(t *testing.T) {
	for _, c := range []struct {
		annotation, theirs, command string
		restarts, limit             int
		owns                        bool
	}{
		{"", "", "torchrun", 3, 0, false},
		{"", "100", "torchrun", 100, 101, true},
		{"--restarts 0", "100", "torchrun", 0, 1, true},
		{"", "100", "torchrun --max-restarts=2", 3, 0, false},
		{"", "100", "torchrun --rdzv-backend etcd-v2", 3, 0, false},
		{"", "100", `torchrun --rdzv-backend="etcd-v2"`, 3, 0, false},
		{"--give-up-after=9", "", "torchrun", 3, 10, false},
	} {
		o, _ := wrapped(t, c.annotation, c.theirs, c.command)
		if o.Restarts != c.restarts || o.FailureLimit != c.limit || o.Conventions.OwnsRestarts != c.owns {
			t.Errorf("%+v: %+v", c, o)
		}
	}
}

func TestTorchrunKeepsItsRestartsIfItsRendezvousOutlivesIt(t *testing.T) {
	for backend, owns := range map[string]bool{"c10d": true, "etcd": false, "etcd-v2": false} {
		o := Options{}
		o.Conventions.Torch = true
		variables := map[string]string{"PET_MAX_RESTARTS": "100", "PET_RDZV_BACKEND": backend}
		o.setLimit(false, func(name string) string { return variables[name] }, func(string) {})
		if o.Conventions.OwnsRestarts != owns {
			t.Errorf("%s: %+v", backend, o)
		}
	}
}

func TestRestartsAreADefaultUnlessTheAnnotationOrTorchrunHasALimit(t *testing.T) {
	for _, c := range []struct {
		annotation, theirs string
		isDefault          bool
	}{
		{"", "", true},
		{"--give-up-after=9", "", true},
		{"--restarts=many", "", true},
		{"--restarts=3", "", false},
		{"", "100", false},
	} {
		if o, _ := wrapped(t, c.annotation, c.theirs, "torchrun"); o.DefaultRestarts != c.isDefault {
			t.Errorf("%+v: %+v", c, o)
		}
	}
}

func TestFenceIsBoundedOnlyUnderABuiltInProfileForACommandWithRanksOfItsOwn(t *testing.T) {
	const stated = "RANK=1 MASTER_ADDR=train-0"
	for _, c := range []struct {
		profile, variables, line string
		want                     time.Duration
	}{
		{"unattended", stated, "--torchrun -- train", 90 * time.Second},
		{"training", "PET_RDZV_ENDPOINT=train-0", "--torchrun -- torchrun train.py", 90 * time.Second},
		{"training", "", "--torchrun -- torchrun --node-rank=1 train.py", 90 * time.Second},
		{"training", "", "--torchrun -- sh -c RANK=$INDEX ./train", 90 * time.Second},
		{"serving", "", "-- serve", 90 * time.Second},
		{"training", stated + " " + LabelVariable + "=--grace=1s", "--torchrun -- train", 90 * time.Second},
		{"training", stated + " " + LabelVariable + "=--save-within=5m", "--torchrun -- train", 6 * time.Minute},
		{"training", "PET_NODE_RANK=1 PET_MASTER_ADDR=train-0", "--torchrun -- torchrun train.py", 90 * time.Second},
		{"training", stated, "--torchrun -- sh -c torchrun --node-rank=$RANK train.py", 90 * time.Second},
		{"training", stated, "--torchrun -- torchrun train.py", 0},
		{"mine", stated, "--torchrun -- train", 0},
		{"", stated, "--torchrun -- train", 0},
		{"training", "", "--torchrun -- train", 0},
		{"training", "RANK=1", "--torchrun -- train", 0},
		{"training", "", "--torchrun -- sh -c NODE_RANK=$RANK ./train", 0},
		{"training", stated, "-- sh -c work $FUSEBOX_RANK", 0},
	} {
		variables := map[string]string{ProfileVariable: c.profile}
		for variable := range strings.FieldsSeq(c.variables) {
			name, value, _ := strings.Cut(variable, "=")
			variables[name] = value
		}
		environment := func(name string) string { return variables[name] }
		words := strings.Fields("--grace=30s " + c.line)
		label, err := Parse(words, environment, io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		if got := ByLabel(label, words, environment, func(string) {}).FenceBound; got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestCommandNeedsItsRankUnlessThePodOrTheLineStatesIt(t *testing.T) {
	for _, c := range []struct {
		variables, line string
		want            bool
	}{
		{"", "-- python train.py", false},
		{"", "-- sh -c serve $FUSEBOX_RANK", true},
		{"", "--torchrun -- python train.py", true},
		{"RANK=1", "--torchrun -- python train.py", false},
		{"TF_CONFIG={}", "--torchrun -- python train.py", false},
		{"", "--torchrun -- torchrun --rdzv-endpoint=a train.py", false},
		{"", "--torchrun -- sh -c torchrun --node-rank=$RANK train.py", true},
		{"RANK=1", "--torchrun -- sh -c torchrun --node-rank=$RANK train.py", false},
		{"RANK=1", "--torchrun -- torchrun train.py", true},
		{"PET_NODE_RANK=1", "--torchrun -- torchrun train.py", false},
		{"", "--torchrun -- sh -c RANK=$INDEX python train.py", false},
		{"", "--torchrun -- sh -c redis-server", false},
		{LabelVariable + "=--lightning", "-- python train.py", true},
		{LabelVariable + "=-lightning", "-- python train.py", true},
		{LabelVariable + "=--lightning=yes", "-- python train.py", false},
		{LabelVariable + "=--torchrun=false", "--torchrun -- python train.py", false},
	} {
		variables := map[string]string{}
		for variable := range strings.FieldsSeq(c.variables) {
			name, value, _ := strings.Cut(variable, "=")
			variables[name] = value
		}
		environment := func(name string) string { return variables[name] }
		words := strings.Fields(c.line)
		label, err := Parse(words, environment, io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		if got := *ByLabel(label, words, environment, func(string) {}).NeedsRank; got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

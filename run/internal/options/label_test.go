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

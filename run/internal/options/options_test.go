package options

import (
	"errors"
	"flag"
	"io"
	"slices"
	"strings"
	"testing"
	"time"
)

func parse(words ...string) (Options, error) {
	return Parse(words, func(string) string { return "" }, io.Discard)
}

func TestWordsAfterTheOptionsAreTheCommandWithOrWithoutDoubleDash(t *testing.T) {
	for _, words := range [][]string{
		{"--torchrun", "--", "python", "-u", "--grace"},
		{"--torchrun", "python", "-u", "--grace"},
	} {
		o, err := parse(words...)
		if err != nil || !o.Conventions.Torch || !slices.Equal(o.Command, []string{"python", "-u", "--grace"}) {
			t.Errorf("%q: %+v, %v", words, o, err)
		}
	}
}

func TestLightningIsAcceptedAloneAndRefusedWithTorchrun(t *testing.T) {
	if o, err := parse("--lightning", "true"); err != nil || !o.Conventions.Lightning || o.Conventions.Torch {
		t.Errorf("%+v, %v", o, err)
	}
	if _, err := parse("--lightning", "--torchrun", "true"); err == nil || !strings.Contains(err.Error(), "LOCAL_RANK") {
		t.Error(err)
	}
}

func TestFinishedMemberWaitsForTheOthersUnlessThatIsTurnedOff(t *testing.T) {
	for option, waits := range map[string]bool{"--": true, "--wait-for-all": true, "--wait-for-all=false": false} {
		if o, err := parse(option, "true"); err != nil || o.WaitForAll != waits {
			t.Errorf("%s: %+v, %v", option, o, err)
		}
	}
}

func TestSaveWithinIncludesWaitForAllAndLengthensTheGraceThatTheFenceTimeCovers(t *testing.T) {
	if o, err := parse("--wait-for-all=false", "--save-within=90s", "true"); err != nil || !o.WaitForAll || o.LongestGrace() != 90*time.Second {
		t.Errorf("%+v, %v", o, err)
	}
	if o, _ := parse("true"); o.LongestGrace() != o.Grace {
		t.Errorf("%+v", o)
	}
}

func TestPrestopIsAcceptedAloneAndRefusedWithACommand(t *testing.T) {
	if o, err := parse("--prestop"); err != nil || !o.PreStop {
		t.Errorf("%+v, %v", o, err)
	}
	if _, err := parse("--prestop", "true"); err == nil || !strings.Contains(err.Error(), "--prestop") {
		t.Error(err)
	}
}

func TestGroupAndEndpointComeFromTheEnvironmentAndTheGroupOptionOverridesIt(t *testing.T) {
	environment := func(name string) string {
		return map[string]string{"FUSEBOX_GROUP": "a", "FUSEBOX_ENDPOINT": "http://127.0.0.1:1"}[name]
	}
	o, err := Parse([]string{"true"}, environment, io.Discard)
	if err != nil || o.Group != "a" || o.Endpoint != "http://127.0.0.1:1" {
		t.Errorf("%+v, %v", o, err)
	}
	if o, _ = Parse([]string{"--group", "b", "true"}, environment, io.Discard); o.Group != "b" {
		t.Error(o.Group)
	}
}

func TestInvalidCommandLineIsRefusedWithAOneLineError(t *testing.T) {
	for _, words := range []string{
		"", "--", "--torchrun", "--tochrun true", "--grace 5 true", "--grace -5s true", "--wait 0s true",
		"--restarts -1 true", "--restarts many true", "--master-port 0 true", "--master-port 65536 true",
		"--on-join maybe true", "--agent-wait -1s true", "--members= true", "--members a,,b true", "--self a true",
		"--members-port 1 true", "--members a --self b true", "--members a --members-port 65535 true",
		"--members a --give-up-after 2 true", "--members a --agent-optional true", "--members a --prestop",
		"--save-within 90 true", "--save-within -1s true", "--save-within 25h true",
	} {
		if _, err := parse(strings.Fields(words)...); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%q: %v", words, err)
		}
	}
}

func TestHelpStatesTheDefaultsThatTheParserUses(t *testing.T) {
	var out strings.Builder
	if _, err := Parse([]string{"--help"}, func(string) string { return "" }, &out); !errors.Is(err, flag.ErrHelp) {
		t.Fatal(err)
	}
	o, _ := parse("true")
	if o.Restarts != 5 || o.Grace != 5*time.Second || o.Wait != 10*time.Minute || o.Conventions.MasterPort != 29500 ||
		o.ContinueOnJoin {
		t.Errorf("%+v", o)
	}
	for _, said := range []string{"itself (5)", "a save (5s)", "do not count (10m)", "MASTER_PORT (29500)"} {
		if !strings.Contains(out.String(), said) {
			t.Errorf("no %q", said)
		}
	}
}

func TestMasterPortCountsAsChosenAlsoWithItsDefaultValue(t *testing.T) {
	if o, _ := parse("--master-port=29500", "--torchrun", "true"); !o.Conventions.MasterPortChosen {
		t.Errorf("%+v", o)
	}
	if o, _ := parse("--torchrun", "true"); o.Conventions.MasterPortChosen {
		t.Errorf("%+v", o)
	}
}

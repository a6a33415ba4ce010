package rankwatch

import (
	"encoding/json"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
)

func TestEqualStacksAreGroupedAndTheRarestComesFirst(t *testing.T) {
	got := groupStacks([]report{
		{Rank: agent.Rank{Rank: 0, State: "waiting"}, Stack: "a"},
		{Rank: agent.Rank{Rank: 1, State: "stopped"}},
		{Rank: agent.Rank{Rank: 2, State: "waiting"}, Stack: "a"},
	})
	if !slices.Equal(got, []string{
		"the stack of rank 1 (stopped) is unknown", "the stack of ranks 0, 2 (waiting), innermost call first:\na",
	}) {
		t.Error(got)
	}
}

func TestRankThatHoldsTheGILDumpsItsStackUnlessTheProgramHasTakenTheSignalOrTheDescriptor(t *testing.T) {
	for change, wanted := range map[string]string{
		"pass": `  File "<string>", line 5 in <module>`,
		"signal.signal(dump['signal'], signal.SIG_DFL)":                                      "",
		"os.dup2(os.open(sys.argv[1] + '/own', os.O_CREAT | os.O_RDWR), dump['descriptor'])": "",
	} {
		rank := exec.Command("python3", "-B", "-c", strings.Join([]string{
			"import ctypes, json, os, signal, sys, fusebox_probe.dump",
			"dump = fusebox_probe.dump.Dump(sys.argv[1]).prepare()['dump']",
			change,
			"lock, mutex = ctypes.PyDLL(None).pthread_mutex_lock, ctypes.create_string_buffer(64)",
			"print(json.dumps(dump), flush=True); lock(mutex); lock(mutex)",
		}, "\n"), t.TempDir())
		rank.Dir = "python"
		output, _ := rank.StdoutPipe()
		var offered dump
		if rank.Start() != nil || json.NewDecoder(output).Decode(&offered) != nil {
			t.Fatal("the rank has not started")
		}
		got := offered.request(rank.Process.Pid, time.Minute)
		rank.Process.Kill()
		if end := rank.Wait(); got != wanted || end.Error() != "signal: killed" {
			t.Errorf("%s: %q, and %v", change, got, end)
		}
	}
}

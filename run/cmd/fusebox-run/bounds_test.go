package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
)

func TestItIsSmall(t *testing.T) {
	info, err := os.Stat(program)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.2f MB", float64(info.Size())/1e6)
	if info.Size() > 6e6 {
		t.Error("more than 6 MB")
	}
}

func TestBesideACommandItTakesNoProcessorAndLittleMemory(t *testing.T) {
	large := agenttest.GroupOfThree(4)
	for i := range 997 {
		large.Members = append(large.Members, agent.Member{
			ID: fmt.Sprintf("00000000-0000-0000-0000-%012d", i), Name: fmt.Sprint("trainer-", i+100), Address: "127.0.0.3:7946", JoinedRevision: 1,
		})
	}
	for name, group := range map[string]agent.Group{"3 members": agenttest.GroupOfThree(4), "1000 members": large} {
		t.Run(name, func(t *testing.T) {
			fake := agenttest.Start(t, group)
			out := filepath.Join(t.TempDir(), "out")
			r := prepare(t, fake.Endpoint, "sh", "-c", "echo ready >"+out+"; exec sleep 1000").start(t)
			lines(t, out, 1)
			fake.AwaitCall(t, "lifeline opened")
			// sum adds up a field of a file that each of its threads has.
			sum := func(pattern string, field int) (total int) {
				files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/%s", r.Process.Pid, pattern))
				for _, file := range files {
					text, _ := os.ReadFile(file)
					value := 0
					fmt.Sscan(strings.Fields(string(text))[field], &value)
					total += value
				}
				return total
			}
			// All that happens once is over after the first second.
			time.Sleep(time.Second)
			before := sum("task/*/schedstat", 0)
			time.Sleep(4 * time.Second)

			percent := float64(sum("task/*/schedstat", 0)-before) / 4e9 * 100
			megabytes := float64(sum("statm", 1)*os.Getpagesize()) / 1e6

			t.Logf("%.3f %% of a processor, %.1f MB resident", percent, megabytes)
			if percent >= 0.05 || megabytes > 10 {
				t.Error("more than 0.0 % or 10 MB")
			}
		})
	}
}

func TestACommandStartsAtOnce(t *testing.T) {
	var with, without, busy []time.Duration
	for range 20 {
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "true")
		begun := time.Now()
		r.start(t).code(t)
		with = append(with, time.Since(begun))
		busy = append(busy, r.ProcessState.UserTime()+r.ProcessState.SystemTime())
		begun = time.Now()
		exec.Command("true").Run()
		without = append(without, time.Since(begun))
	}
	for _, all := range [][]time.Duration{with, without, busy} {
		slices.Sort(all)
	}
	t.Logf("start, end and leave: %v, of which the command alone %v; processor time %v (medians of 20)", with[10], without[10], busy[10])
	// Processor time, since other work on this machine is no matter of this program.
	if busy[10] > 100*time.Millisecond {
		t.Error("more than 100 ms")
	}
}

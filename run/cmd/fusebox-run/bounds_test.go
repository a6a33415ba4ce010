package main

import (
	"flag"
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
	"fusebox.dev/run/internal/testenv"
)

var measure = flag.Bool("measure", false, "also assert the bounds on time, which need a quiet machine")

func TestProgramIsSmallerThan6MB(t *testing.T) {
	info, err := os.Stat(shipped)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%.2f MB", float64(info.Size())/1e6)
	if info.Size() > 6e6 {
		t.Error("more than 6 MB")
	}
}

func TestIdleSupervisorUsesAlmostNoCPUAndAtMost10MB(t *testing.T) {
	t.Parallel()
	large := agenttest.GroupOfThree(4)
	for i := range 997 {
		large.Members = append(large.Members, agent.Member{
			ID: fmt.Sprintf("00000000-0000-0000-0000-%012d", i), Name: fmt.Sprint("trainer-", i+100),
			Address: "127.0.0.3:7946", JoinedRevision: 1,
		})
	}
	for name, group := range map[string]agent.Group{
		"in a group of 3":    agenttest.GroupOfThree(4),
		"in a group of 1000": large,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			fake := agenttest.Start(t, group)
			out := filepath.Join(t.TempDir(), "out")
			r := prepare(t, fake.Endpoint, "sh", "-c", "echo ready >"+out+"; exec sleep 1000").asShipped().start(t)
			awaitLines(t, out, 1)
			fake.AwaitCall(t, "lifeline opened")
			// Each restart of the agent brings a snapshot of the whole group, which must leave no memory behind.
			fake.RepeatSnapshot(t, 20)
			// sum adds up one field over the process's files in /proc that match the pattern.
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
			// The work of the start ends at some point. From then on, a whole window must be idle.
			const window = 4 * time.Second
			var percent float64
			testenv.Eventually(t, "fusebox-run is idle for 4 s", func() bool {
				before, wakeUps := sum("task/*/schedstat", 0), sum("task/*/schedstat", 2)
				time.Sleep(window)
				percent = float64(sum("task/*/schedstat", 0)-before) / float64(window) * 100
				// The window has eight renewals of the lease, and each wakes a few threads. What that costs depends on the
				// machine, so only -measure bounds the time.
				return sum("task/*/schedstat", 2)-wakeUps < 100 && (!*measure || percent < 0.05)
			})
			megabytes := float64(sum("statm", 1)*os.Getpagesize()) / 1e6

			t.Logf("%.3f %% of a processor, %.1f MB resident", percent, megabytes)
			if megabytes == 0 || megabytes > 10 {
				t.Error("want a running process of at most 10 MB")
			}
		})
	}
}

func TestRunningTrueUnderTheSupervisorCostsLittleCPUTime(t *testing.T) {
	var elapsed, cpu, scanCPU []time.Duration
	for range 20 {
		r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "true").asShipped()
		begun := time.Now()
		if code := r.start(t).exitCode(t); code != 0 {
			t.Fatal(code)
		}
		elapsed = append(elapsed, time.Since(begun))
		cpu = append(cpu, r.ProcessState.UserTime()+r.ProcessState.SystemTime())
		scan := exec.CommandContext(testenv.Context(t), "sh", "-c", "cat /proc/[0-9]*/stat; true")
		if err := scan.Run(); err != nil {
			t.Fatal(err)
		}
		scanCPU = append(scanCPU, scan.ProcessState.UserTime()+scan.ProcessState.SystemTime())
	}
	median := func(all []time.Duration) time.Duration { return slices.Sorted(slices.Values(all))[len(all)/2] }
	// Most of the work is scanning /proc, so the limit grows on a machine that is slow or has many processes.
	limit := max(100*time.Millisecond, 25*median(scanCPU))
	t.Logf("medians: %v from start to end, %v of CPU time (limit %v)", median(elapsed), median(cpu), limit)
	if median(cpu) > limit {
		t.Error("too much CPU time")
	}
}

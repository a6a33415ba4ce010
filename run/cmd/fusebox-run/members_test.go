package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

// hostsJob is a job of fusebox-run --members on loopback addresses, with real agents.
type hostsJob struct {
	t       *testing.T
	folder  string
	names   []string
	port    int
	options []string
	hosts   []*invocation
}

// exitsOnRequest writes a line at each start, and exits with the code in the file exit-HOST-EPOCH once that is there.
const exitsOnRequest = `echo "$FUSEBOX_EPOCH $FUSEBOX_RANK/$FUSEBOX_WORLD_SIZE" >>starts-$0
until [ -s exit-$0-$FUSEBOX_EPOCH ]; do sleep 0.05; done; exit $(cat exit-$0-$FUSEBOX_EPOCH)`

// newHostsJob lists its addresses in falling order, so that ranks by address would be wrong.
func newHostsJob(t *testing.T, size int, options ...string) *hostsJob {
	j := &hostsJob{
		t: t, folder: t.TempDir(), port: testenv.ReservePorts(t, 2), options: options,
		hosts: make([]*invocation, size),
	}
	t.Cleanup(func() {
		testenv.Eventually(t, "no process of the job is left", func() bool { return len(processesIn(j.folder)) == 0 })
	})
	for i := range size {
		j.names = append(j.names, fmt.Sprint("127.0.0.", 19-i))
	}
	return j
}

func startHosts(t *testing.T, size int, options ...string) *hostsJob {
	j := newHostsJob(t, size, options...)
	for i := range size {
		j.start(i)
	}
	for i := range size {
		j.awaitStart(i, 1, fmt.Sprintf("1 %d/%d", i, size))
	}
	return j
}

func (j *hostsJob) prepare(host int, options ...string) *invocation {
	members := []string{
		"--members", strings.Join(j.names, ","), "--self", j.names[host], "--members-port", fmt.Sprint(j.port),
	}
	command := []string{"sh", "-c", exitsOnRequest, fmt.Sprint(host)}
	r := prepare(j.t, "", slices.Concat(members, j.options, options, command)...)
	r.Dir, r.Env = j.folder, append(r.Env, "FUSEBOX_AGENT="+agentProgram(j.t), "TMPDIR="+j.folder)
	return r
}

func (j *hostsJob) start(host int) {
	r := j.prepare(host)
	log, err := os.Create(j.file("log", host))
	if err != nil {
		j.t.Fatal(err)
	}
	defer log.Close()
	r.Stdout, r.Stderr = nil, log
	j.hosts[host] = r.start(j.t)
	j.t.Cleanup(func() {
		r.Wait()
		if j.t.Failed() {
			j.t.Logf("host %d:\n%s", host, j.log(host))
		}
	})
}

func (j *hostsJob) file(kind string, host int) string {
	return filepath.Join(j.folder, fmt.Sprint(kind, "-", host))
}

func (j *hostsJob) log(host int) string {
	text, _ := os.ReadFile(j.file("log", host))
	return string(text)
}

func (j *hostsJob) awaitLog(host int, text string) {
	j.t.Helper()
	testenv.Eventually(j.t, fmt.Sprintf("host %d says %q", host, text),
		func() bool { return strings.Contains(j.log(host), text) })
}

// awaitStart waits for that start of the command, and checks its epoch, rank and world size.
func (j *hostsJob) awaitStart(host, times int, expected string) {
	j.t.Helper()
	if said := awaitLines(j.t, j.file("starts", host), times)[times-1]; said != expected {
		j.t.Fatalf("host %d started as %q, not %q", host, said, expected)
	}
}

func (j *hostsJob) exit(host, epoch, code int) {
	if err := os.WriteFile(fmt.Sprint(j.file("exit", host), "-", epoch), fmt.Append(nil, code), 0o644); err != nil {
		j.t.Fatal(err)
	}
}

// stallAgent stops that host's agent for so long.
func (j *hostsJob) stallAgent(host int, stall time.Duration) {
	for _, process := range processesIn(j.folder) {
		if words, _ := os.ReadFile(process + "/cmdline"); strings.Contains(string(words), fmt.Sprint("member-", host)) {
			pid, _ := strconv.Atoi(filepath.Base(process))
			syscall.Kill(pid, syscall.SIGSTOP)
			<-time.After(stall)
			syscall.Kill(pid, syscall.SIGCONT)
			return
		}
	}
	j.t.Fatalf("host %d has no agent", host)
}

func (j *hostsJob) expectExit(host, expected int, text string) {
	j.t.Helper()
	if code := j.hosts[host].exitCode(j.t); code != expected || !strings.Contains(j.log(host), text) {
		j.t.Fatalf("host %d: exit code %d, expected %d and %q", host, code, expected, text)
	}
}

func TestMembersRestartsAllHostsAfterAFailureAndAfterAKilledHostReturns(t *testing.T) {
	j := startHosts(t, 3)

	j.exit(1, 1, 3)
	for host := range 3 {
		j.awaitStart(host, 2, fmt.Sprintf("2 %d/3", host))
	}
	j.hosts[2].Process.Kill()
	j.awaitLog(1, "waiting for "+j.names[2])
	j.start(2)

	for host := range 3 {
		j.awaitStart(host, 3, fmt.Sprintf("3 %d/3", host))
	}
	for host := range 3 {
		j.exit(host, 3, 0)
	}
	for host := range 3 {
		j.expectExit(host, 0, "")
	}
	if left, _ := filepath.Glob(filepath.Join(j.folder, "fusebox-members*")); len(left) != 1 {
		t.Errorf("only the killed host leaves its folder, not %q", left)
	}
}

func TestJobEndsInsteadOfRestartingWithoutAHostThatHasFinishedAndExited(t *testing.T) {
	j := startHosts(t, 3, "--wait-for-all=false")

	j.exit(0, 1, 0)
	j.awaitLog(0, "stays until the others have ended")
	j.exit(2, 1, 1)

	j.expectExit(0, 0, "")
	j.expectExit(1, 125, "fusebox-run on "+j.names[0]+" has finished and exited, so the job ends")
	j.expectExit(2, 1, "fusebox-run on "+j.names[0]+" has finished and exited, so the job ends")
}

func TestHostsOutliveAStalledAgentAndRestartAFinishedHostWhenAnotherFails(t *testing.T) {
	j := startHosts(t, 3)

	j.stallAgent(1, 4*time.Second)
	j.exit(1, 1, 0)
	j.awaitLog(1, "the command is done: waiting")
	j.exit(2, 1, 1)

	for host := range 3 {
		j.awaitStart(host, 2, fmt.Sprintf("2 %d/3", host))
	}
	for host := range 3 {
		j.exit(host, 2, 0)
	}
	for host := range 3 {
		j.expectExit(host, 0, "")
		if strings.Contains(j.log(host), "epoch 2 is over") {
			t.Errorf("host %d saw a second burn", host)
		}
	}
}

func TestOtherHostsExitWith125WhenTheFirstHostIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		signal syscall.Signal
		cause  string
	}{
		"by SIGKILL, which closes its connection":    {syscall.SIGKILL, "its connection closed"},
		"by SIGSTOP, which leaves it silent for 20s": {syscall.SIGSTOP, "it was silent for 20s"},
	} {
		t.Run(name, func(t *testing.T) {
			j := startHosts(t, 2)

			j.hosts[0].Process.Signal(c.signal)

			j.expectExit(1, 125, "the first host, "+j.names[0]+", is lost ("+c.cause+"); it begins the epochs, "+
				"so the job ends")
		})
	}
}

func TestHostThatRunsOutOfRestartsEndsTheJobButARefusedDuplicateDoesNot(t *testing.T) {
	j := startHosts(t, 2, "--restarts", "0")
	second := j.prepare(1).start(t)
	if code := second.exitCode(t); code != 125 ||
		!strings.Contains(second.err.String(), "another fusebox-run takes part as "+j.names[1]) {
		t.Errorf("%d, %s", code, second.err.String())
	}

	j.exit(1, 1, 7)

	j.expectExit(1, 7, "")
	j.expectExit(0, 125, "fusebox-run on "+j.names[1]+" has ended with exit code 7, so the job ends")
}

func TestFirstHostRefusesAHostOfAnotherGroupAndKeepsWaitingUntilSIGTERM(t *testing.T) {
	j := newHostsJob(t, 2)
	j.start(0)

	other := j.prepare(1, "--group", "other").start(t)

	if code := other.exitCode(t); code != 125 ||
		!strings.Contains(other.err.String(), "the first host runs another job") {
		t.Errorf("%d, %s", code, other.err.String())
	}
	j.awaitLog(0, "waiting for "+j.names[1])
	j.hosts[0].Process.Signal(syscall.SIGTERM)
	j.expectExit(0, 143, "")
}

func TestMembersExitsWith125AndOneLineWhenAgentOrHostsAreUnusable(t *testing.T) {
	for _, c := range []struct{ agent, words, says string }{
		{"no-such-agent", "--members 127.0.0.1", "put fusebox-agent on the PATH"},
		{t.TempDir(), "--members 127.0.0.1", "bin/fusebox-agent: no such file"},
		{"false", "--members 127.0.0.1", "the agent of this host has ended"},
		{"false", "--members 127.0.0.1,::ffff:127.0.0.1", "are both 127.0.0.1"},
		{"false", "--members 127.0.0.1,127.0.0.2", "say which one this is with --self"},
		{"false", "--members 127.0.0.1:80", "without ports"},
		{"false", "--members 127.0.0.1,127.0.0.2 --self 127.0.0.2 --wait 50ms", "the first host does not answer"},
	} {
		port := fmt.Sprint(testenv.ReservePorts(t, 2))
		r := prepare(t, "", append(strings.Fields(c.words), "--members-port", port, "true")...)
		r.Env = append(r.Env, "FUSEBOX_AGENT="+c.agent)
		code, log := r.start(t).exitCode(t), r.err.String()
		if code != 125 || strings.Count(log, "\n") != 1 || !strings.Contains(log, c.says) {
			t.Errorf("%s: %d, %s", c.words, code, log)
		}
	}
}

func TestUnquotedHostListWithSpacesIsRefusedWithAHintToQuoteIt(t *testing.T) {
	r := prepare(t, "", "--members", "127.0.0.1,", "127.0.0.2", "--", "true").start(t)

	if code := r.exitCode(t); code != 127 || !strings.Contains(r.err.String(), "after --members in quotes") {
		t.Error(code)
	}
}

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// hostsJob is a job of fusebox-run --members on loopback addresses, with real agents.
type hostsJob struct {
	t       *testing.T
	folder  string
	names   []string
	options []string
	hosts   []*running
}

// obedient writes a line at each start, and exits with the code in the file exit-HOST-EPOCH once that is there.
const obedient = `echo "$FUSEBOX_EPOCH $FUSEBOX_RANK/$FUSEBOX_WORLD_SIZE" >>starts-$0
until [ -s exit-$0-$FUSEBOX_EPOCH ]; do sleep 0.05; done; exit $(cat exit-$0-$FUSEBOX_EPOCH)`

// newHostsJob lists its addresses in falling order, so that ranks by address would be wrong.
func newHostsJob(t *testing.T, size int, options ...string) *hostsJob {
	if _, err := os.Stat(home); err != nil {
		t.Skip("the agent is not built: tools/launch/build-agent")
	}
	j := &hostsJob{t: t, folder: t.TempDir(), options: options, hosts: make([]*running, size)}
	for i := range size {
		// Of this process alone, so that two tests on one machine do not meet.
		j.names = append(j.names, fmt.Sprintf("127.%d.%d.%d", 99-i, os.Getpid()/250%250, os.Getpid()%250+1))
	}
	return j
}

func startHosts(t *testing.T, size int, options ...string) *hostsJob {
	j := newHostsJob(t, size, options...)
	for i := range size {
		j.start(i)
	}
	for i := range size {
		j.started(i, 1, fmt.Sprintf("1 %d/%d", i, size))
	}
	return j
}

func (j *hostsJob) prepare(host int, options ...string) *running {
	agent, _ := filepath.Abs(home)
	r := prepare(j.t, "", slices.Concat([]string{"--members", strings.Join(j.names, ","), "--self", j.names[host], "--members-port", "17950"},
		j.options, options, []string{"sh", "-c", obedient, fmt.Sprint(host)})...)
	r.Dir, r.Env = j.folder, append(r.Env, "FUSEBOX_AGENT="+agent, "TMPDIR="+j.folder)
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
		eventually(j.t, "no process of the job is left", func() bool { return host > 0 || processesIn(j.folder) == 0 })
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

func (j *hostsJob) says(host int, text string) {
	j.t.Helper()
	eventually(j.t, fmt.Sprintf("host %d says %q", host, text), func() bool { return strings.Contains(j.log(host), text) })
}

// started waits for that start of the command, and checks its epoch, rank and world size.
func (j *hostsJob) started(host, times int, expected string) {
	j.t.Helper()
	if said := lines(j.t, j.file("starts", host), times)[times-1]; said != expected {
		j.t.Fatalf("host %d started as %q, not %q", host, said, expected)
	}
}

func (j *hostsJob) exit(host, epoch, code int) {
	if err := os.WriteFile(fmt.Sprint(j.file("exit", host), "-", epoch), fmt.Append(nil, code), 0o644); err != nil {
		j.t.Fatal(err)
	}
}

func (j *hostsJob) ends(host, expected int, text string) {
	j.t.Helper()
	if code := j.hosts[host].code(j.t); code != expected || !strings.Contains(j.log(host), text) {
		j.t.Fatalf("host %d: exit code %d, expected %d and %q", host, code, expected, text)
	}
}

func TestHostsBeginAgainAfterAFailureAndWhenALostOneIsBack(t *testing.T) {
	j := startHosts(t, 3)

	j.exit(1, 1, 3)
	for host := range 3 {
		j.started(host, 2, fmt.Sprintf("2 %d/3", host))
	}
	j.hosts[2].Process.Kill()
	j.says(1, "waiting for "+j.names[2])
	j.start(2)

	for host := range 3 {
		j.started(host, 3, fmt.Sprintf("3 %d/3", host))
	}
	for host := range 3 {
		j.exit(host, 3, 0)
	}
	for host := range 3 {
		j.ends(host, 0, "")
	}
	if left, _ := filepath.Glob(filepath.Join(j.folder, "fusebox-members*")); len(left) != 1 {
		t.Errorf("only the killed host leaves its folder, not %q", left)
	}
}

func TestAFinishedHostIsNotInTheNextEpochButTheFirstStillBeginsIt(t *testing.T) {
	j := startHosts(t, 3)

	j.exit(0, 1, 0)
	j.says(0, "stays until the others have ended")
	j.exit(2, 1, 1)

	j.started(1, 2, "2 0/2")
	j.started(2, 2, "2 1/2")
	j.exit(1, 2, 0)
	j.exit(2, 2, 0)
	for host := range 3 {
		j.ends(host, 0, "")
	}
}

func TestWithWaitForAllAFinishedMemberBeginsAgainAndAllEndTogether(t *testing.T) {
	j := startHosts(t, 3, "--wait-for-all")

	j.exit(1, 1, 0)
	j.says(1, "the command is done: waiting")
	j.exit(2, 1, 1)

	for host := range 3 {
		j.started(host, 2, fmt.Sprintf("2 %d/3", host))
	}
	for host := range 3 {
		j.exit(host, 2, 0)
	}
	for host := range 3 {
		j.ends(host, 0, "")
		if strings.Contains(j.log(host), "epoch 2 is over") {
			t.Errorf("host %d saw a second burn", host)
		}
	}
}

func TestTheJobEndsWithItsFirstHost(t *testing.T) {
	for name, signal := range map[string]syscall.Signal{"its connection closed": syscall.SIGKILL, "it was silent for 20s": syscall.SIGSTOP} {
		t.Run(name, func(t *testing.T) {
			j := startHosts(t, 2)

			j.hosts[0].Process.Signal(signal)

			j.ends(1, 125, "the first host, "+j.names[0]+", is lost ("+name+"); it begins the epochs, so the job ends")
		})
	}
}

func TestAHostThatGivesUpEndsTheJobButARefusedOneDoesNot(t *testing.T) {
	j := startHosts(t, 2, "--restarts", "0")
	second := j.prepare(1).start(t)
	if code := second.code(t); code != 125 || !strings.Contains(second.err.String(), "another fusebox-run takes part as "+j.names[1]) {
		t.Errorf("%d, %s", code, second.err.String())
	}

	j.exit(1, 1, 7)

	j.ends(1, 7, "")
	j.ends(0, 125, "fusebox-run on "+j.names[1]+" has ended with exit code 7, so the job ends")
}

func TestAHostOfAnotherJobIsRefusedAndASignalEndsTheWait(t *testing.T) {
	j := newHostsJob(t, 2)
	j.start(0)

	other := j.prepare(1, "--group", "other").start(t)

	if code := other.code(t); code != 125 || !strings.Contains(other.err.String(), "the first host runs another job") {
		t.Errorf("%d, %s", code, other.err.String())
	}
	j.says(0, "waiting for "+j.names[1])
	j.hosts[0].Process.Signal(syscall.SIGTERM)
	j.ends(0, 143, "")
}

func TestWhatKeepsAHostFromBeginningIsSaidOnOneLine(t *testing.T) {
	own := fmt.Sprintf("127.90.%d.%d", os.Getpid()/250%250, os.Getpid()%250+1)
	for _, c := range []struct{ agent, words, says string }{
		{"no-such-agent", "--members " + own, "put fusebox-agent on the PATH"},
		{"false", "--members " + own, "the agent of this host has ended"},
		{"false", "--members 127.0.0.1,127.0.0.1", "are both 127.0.0.1"},
		{"false", "--members 127.0.0.1,127.0.0.2", "say which one this is with --self"},
		{"false", "--members 127.0.0.1:80", "without ports"},
		{"false", "--members " + own + ",127.0.0.2 --self 127.0.0.2 --wait 50ms", "the first host does not answer"},
	} {
		r := prepare(t, "", append(strings.Fields(c.words), "--members-port", "17950", "true")...)
		r.Env = append(r.Env, "FUSEBOX_AGENT="+c.agent)
		if code := r.start(t).code(t); code != 125 || strings.Count(r.err.String(), "\n") != 1 || !strings.Contains(r.err.String(), c.says) {
			t.Errorf("%s: %d, %s", c.words, code, r.err.String())
		}
	}
}

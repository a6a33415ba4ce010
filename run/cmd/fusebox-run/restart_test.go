package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
	"fusebox.dev/run/logtext"
)

// untilEpoch starts a command that ends with 0 in that epoch, and runs on in any other. It returns the first command's
// pid.
func untilEpoch(t *testing.T, fake *agenttest.Agent, epoch string) (*invocation, string) {
	out := filepath.Join(t.TempDir(), "out")
	r := prepare(t, fake.Endpoint, "sh", "-c",
		"echo $$ >>"+out+"; [ $FUSEBOX_EPOCH = "+epoch+" ] || exec sleep 1000").start(t)
	return r, awaitLines(t, out, 1)[0]
}

func TestLifelineStaysOpenWhileTheCommandRestarts(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	expected := []string{"lifeline opened", "restarting", "restarted", "left"}
	fake.AutoAdvanceEpochs(t)
	r, _ := untilEpoch(t, fake, "5")

	fake.Burn("Unreachable")

	code, calls := r.exitCode(t), fake.Calls()
	if code != 0 || !slices.Equal(calls[:slices.Index(calls, "left")+1], expected) {
		t.Errorf("%d, %q", code, calls)
	}
}

func TestRemovalFromTheGroupEndsTheCommandAndRejoiningRestartsIt(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	r, pid := untilEpoch(t, fake, "1")

	fake.Remove()

	testenv.Eventually(t, "the command has ended", func() bool {
		_, err := os.Stat("/proc/" + pid)
		return err != nil
	})
	fake.SetGroup(agenttest.GroupOfThree(1))
	if code := r.exitCode(t); code != 0 || !strings.Contains(r.err.String(), "removed from team/trainer (deleted)") {
		t.Errorf("%d, %s", code, r.err.String())
	}
}

func TestCommandThatExitsWith130WithoutASignalIsRestarted(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)

	r := prepare(t, fake.Endpoint, "sh", "-c", `[ $FUSEBOX_EPOCH = 5 ] || exit 130`).start(t)

	if code := r.exitCode(t); code != 0 {
		t.Errorf("%d, %s", code, r.err.String())
	}
}

func TestWarningIsLoggedWhenAFinishedCommandLeavesBackgroundProcesses(t *testing.T) {
	r := prepare(t, agenttest.Start(t, agenttest.GroupOfThree(4)).Endpoint, "sh", "-c", "sleep 1000 &").start(t)

	if code := r.exitCode(t); code != 0 || !strings.Contains(r.err.String(), "keep the command in the foreground") {
		t.Errorf("%d, %s", code, r.err.String())
	}
}

func TestGiveUpAfterExitsWith123WhenTheSameFailureRepeats(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)

	r := prepare(t, fake.Endpoint, "--give-up-after", "2", "--error-lines=10", "sh", "-c",
		`echo $FUSEBOX_EPOCH; echo no space left >&2; exit $((FUSEBOX_EPOCH == 4 ? 9 : 3))`).start(t)

	if code := r.exitCode(t); code != 123 || r.out.String() != "4\n5\n6\n" {
		t.Errorf("%d after the epochs %q", code, r.out.String())
	}
	last := "epoch 6 ended because trainer-2 failed first, with exit code 3, at step 7; " +
		"its error:\n  | no space left\n" +
		"fusebox-run: the job has failed 2 times with the same exit code at the same step: ending with exit code 123"
	if !strings.Contains(r.err.String(), last) || !slices.Contains(fake.Calls(), "left") {
		t.Errorf("%q, %s", fake.Calls(), r.err.String())
	}
}

func TestErrorIsReadAndLoggedButOnlyItsSummaryIsPassedOnByDefault(t *testing.T) {
	fake := agenttest.Start(t, agenttest.GroupOfThree(4))
	fake.AutoAdvanceEpochs(t)

	r := prepare(t, fake.Endpoint, "sh", "-c",
		`[ $FUSEBOX_EPOCH = 5 ] || { echo RuntimeError: Connection closed by peer hunter >&2; exit 1; }`).start(t)

	code, log, sent := r.exitCode(t), r.err.String(), fake.LastFailure()
	summary, at, _ := logtext.Split(sent.Summary)
	text, _ := logtext.Find(strings.NewReader(log), at)
	if code != 0 || !strings.Contains(log, "after it lost a peer") || sent.ErrorLines != "" ||
		summary != "RuntimeError: Connection closed by peer" || text != summary+" hunter" {
		t.Errorf("%d, %+v, %s", code, sent, log)
	}
}

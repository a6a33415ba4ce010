package supervise

import (
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/errorrow"
)

const (
	peerClosed = "    work.wait()\nRuntimeError: [gloo/transport/tcp/pair.cc:561] Connection closed by peer [10.0.0.2]:7"
	ownError   = "    loss.backward()\n[rank1]: torch.OutOfMemoryError: CUDA out of memory"
	harmless   = "OSError: [Errno 16] Device or resource busy: '.nfs01'"
	workerDied = "W1226 19:30:35 api.py:1028] Sending process 634 closing signal SIGTERM"
	summary    = "torch.distributed.elastic.multiprocessing.errors.ChildFailedError:\n  exitcode  : 143 (pid: 5)\n" +
		"Root Cause (first observed failure):\n  exitcode  : "
)

func TestSymptomFollowsFromTheExitCodeAndTheErrorOutput(t *testing.T) {
	for name, c := range map[string]struct {
		code                 int
		traceback, lastLines string
		want                 agent.Symptom
	}{
		"a command that runs":                {0, "", "step 7", ""},
		"one that only logs a peer's loss":   {0, "", "retrying: Connection reset by peer", ""},
		"one that went on after a traceback": {0, harmless, "step 7", agent.Printed},
		"one that saves after a peer's loss": {0, peerClosed, "saving", agent.LostPeer},
		"torchrun after a silent death":      {0, "", workerDied, agent.Exited},
		"torchrun after an exception":        {0, ownError, workerDied, agent.Raised},
		"torchrun after a peer's loss":       {1, peerClosed, summary + "1 (pid: 4)", agent.LostPeer},
		"torchrun after SIGKILL of a rank":   {1, peerClosed, summary + "-9 (pid: 4)", agent.Killed},
		"torchrun after SIGABRT of a rank":   {1, summary + "-6", summary + "-6", agent.Exited},
		"SIGKILL after a harmless traceback": {137, harmless, "step 7", agent.Killed},
		"a segmentation fault":               {139, "", "", agent.Killed},
		"an exit without a word":             {3, "", "", agent.Exited},
		"an exception":                       {1, ownError, ownError, agent.Raised},
		"an exception after a harmless one":  {1, harmless, ownError, agent.Raised},
		"a peer's loss after a harmless one": {1, harmless, peerClosed, agent.LostPeer},
		"source code that mentions peers":    {1, "    f('broken pipe')\nKeyError: 3", "", agent.Raised},
		"torchrun after an exception, and a sibling's loss of that peer": {
			1, ownError, peerClosed + "\n" + summary + "1 (pid: 4)", agent.Raised,
		},
		"a timeout of gloo": {
			1, "RuntimeError: [gloo/transport/tcp/unbound_buffer.cc:81] Timed out waiting 9ms for recv", "", agent.LostPeer,
		},
		"the watchdog of NCCL": {134, "", "[Rank 1] Watchdog caught collective operation timeout: Work", agent.LostPeer},
	} {
		t.Run(name, func(t *testing.T) {
			now := time.Now()
			seen := output{traceback: errorrow.Excerpt{Lines: c.traceback}, lastLines: errorrow.Excerpt{Lines: c.lastLines}}
			if c.traceback != "" {
				seen.tracebackAt = now.Add(-3 * s)
			}
			if got := diagnose(c.code, now, seen).symptom; got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

package supervise

import (
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/process"
)

func TestFirstDecisiveRowAndThePeersAddressSurviveALongError(t *testing.T) {
	in := func(file, call string) string {
		return "Traceback (most recent call last):\n  File \"" + file + "\", line 1, in f\n    " + call + "\n"
	}
	nccl := in("train.py", "step()") + "DistBackendError: NCCL error in: a.cpp:1\nncclSystemError: failed\nLast error:\n"
	stack := strings.Repeat("\nframe #1: <unknown function>", 30)
	spawn := in("spawn.py", "join()") + "ProcessRaisedException: \n\n-- Process 3 terminated with the following error:\n"
	const cause = "\n\nThe above exception was the direct cause of the following exception:\n\n"
	const during = "\n\nDuring handling of the above exception, another exception occurred:\n\n"
	store := in("train.py", "meet()") + "RendezvousConnectionError: failed"
	for name, c := range map[string]struct {
		text, keeps string
		victim      bool
	}{
		"a reason on the fourth row": {nccl + "Connect to 192.0.2.7<5> failed" + stack, "192.0.2.7<5>", true},
		"a reason late in its row":   {nccl + strings.Repeat("x", 300) + " Connection closed by peer" + stack, "closed by peer", true},
		"an own fault before a loss": {nccl + "Cuda failure 2\nConnection closed by peer", "Cuda failure", false},
		"an abort without a throw":   {"[rank3]: Aborting process on rank 3 due to timeout" + stack, "Aborting", true},
		"a victim inside spawn":      {spawn + in("train.py", "step()") + "RuntimeError: timeout caused pair closure", "closure", true},
		"a cause inside spawn":       {spawn + in("train.py", "step()") + "KeyError: 3", "KeyError", false},
		"a loss with an inner cause": {in("train.py", "open()") + "RuntimeError: too late" + cause + store, "Rendezvous", true},
		"a loss during a clean-up":   {in("train.py", "step()") + "KeyError: 3" + during + store, "KeyError", false},
		"a sibling's row":            {in("train.py", "step()") + "KeyError: 3\nConnection closed by peer", "KeyError", false},
		"the program's own socket":   {in("train.py", "peer.sendall(a)") + "BrokenPipeError: [Errno 32] Broken pipe", "", true},
		"a key of a file store":      {in("train.py", "meet()") + "RuntimeError: Timeout waiting for key: k after 1000 ms", "key", true},
		"a wait in a file store":     {in("train.py", "meet()") + "RuntimeError: Wait timeout", "Wait", true},
		"a key inside a backend":     {in("train.py", "meet()") + "DistBackendError: wait timeout after 600000ms, keys: /0", "keys", true},
		"a refusal in NCCL":          {nccl + "socketPollConnect: connect returned Connection refused" + stack, "refused", true},
		"a refusal by the store":     {in("train.py", "meet()") + "DistNetworkError: Connection refused", "refused", true},
		"a refusal by a peer":        {in("train.py", "peer.connect(a)") + "ConnectionRefusedError: [Errno 111] Connection refused", "", true},
		"a refusal by a server":      {in("site-packages/log.py", "s.connect(a)") + "ConnectionRefusedError: [Errno 111] Connection refused", "", false},
		"a refusal by a database":    {in("train.py", "read()") + "OperationalError: Connection refused", "", false},
		"an ECC error in NCCL":       {nccl + "uncorrectable ECC error encountered\nConnection closed by peer", "ECC", false},
		"a logger's socket":          {in("site-packages/log.py", "s.send(a)") + "BrokenPipeError: [Errno 32] Broken pipe", "", false},
	} {
		found := diagnose(1, time.Now(), output{lastLines: (&process.Host{KeptErrorLines: 10}).Excerpt(c.text)})
		if (found.symptom == agent.LostPeer) != c.victim || !strings.Contains(found.lines, c.keeps) {
			t.Errorf("%s: %s, from\n%s", name, found.symptom, found.lines)
		}
	}
}

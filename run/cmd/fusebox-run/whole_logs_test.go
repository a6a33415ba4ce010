package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/agenttest"
	"fusebox.dev/run/internal/testenv"
	"fusebox.dev/run/logtext"
)

// reportsFile has what fusebox-run reports for each log. The agent's WholeLogsTest goes on from there, to the traits.
const reportsFile = "testdata/reports.json"

var updateReports = flag.Bool("update-reports", false, "write "+reportsFile+" instead of comparing with it")

// places have the values that differ between two occurrences of one error. Each has another of the forms in which NCCL
// 2.18 to 2.30 and its plugins tell of a failed completion.
var places = []map[string]string{
	{
		"rank": "0", "local": "0", "host": "train-0-dfbbs", "time": "09:05:01", "pointer": "7f1c2a97e", "number": "7",
		"group": "PG ID 0 PG GUID 0(default_pg)", "operation": "ALLREDUCE", "size": "20.00 MiB",
		"users": "Process 9 has 78.90 GiB memory in use.", "peer": "192.0.2.7", "nccl": "2.18.5",
		"completion": "NET/IB : Got completion from peer 192.0.2.7<47534> with error 12, opcode 0, len 0, vendor err 129 (Recv)",
	},
	{
		"rank": "1021", "local": "5", "host": "train-127-x7k2p", "time": "23:59:48", "pointer": "14b0ffc31", "number": "41230",
		"group": "PG ID 12 PG GUID 37(mesh_dp_shard)", "operation": "_REDUCE_SCATTER_BASE", "size": "1.50 GiB",
		"users": "Process 8 has 520.00 MiB memory in use. Process 411 has 77.01 GiB memory in use.",
		"peer":  "2001:db8::a:1f", "nccl": "2.30.3",
		"completion": "NET/IB: Got completion from peer 2001:db8::a:1f<33956> with status=IBV_WC_RETRY_EXC_ERR(12) " +
			"opcode=IBV_WC_RECV_RDMA_WITH_IMM(129) vendor_err=129  localGid 2001:db8:1::4 remoteGids2001:db8:1::9 hca mlx5_11",
	},
	{
		"peer": "192.0.2.34", "nccl": "2.21.5",
		"completion": "NET/IB : Got completion from peer 192.0.2.34<55921> with status=5 opcode=1 len=0 vendor err 244 (Send) " +
			"localGid ::ffff:198.51.100.3 remoteGids::ffff:198.51.100.9",
	},
	{
		"peer": "192.0.2.200", "nccl": "2.27.5",
		"completion": "NET/IB: Got completion from peer 192.0.2.200<44321> with status=12 opcode=0 len=0 vendor err 129 (Send) hca mlx5_3",
	},
	{
		"peer": "192.0.2.9", "nccl": "2.26.2",
		"completion": "NET/gIB : Got completion from peer 192.0.2.9<55224> with status=12 opcode=0 len=0 vendor err 129 (Recv)",
	},
}

// logReport is an entry of reportsFile.
type logReport struct {
	// Log is the name of the log's file. Its first part names the error.
	Log          string `json:"log"`
	Peer         string `json:"peer"`
	DecisiveLine string `json:"decisiveLine"`
	ErrorLines   string `json:"errorLines"`
	Summary      string `json:"summary"`
}

func TestWholeLogsOfPyTorchAndNcclGiveTheReportsThatTheAgentIsTestedWith(t *testing.T) {
	files, _ := filepath.Glob("testdata/logs/*.log")
	symptoms := map[string]agent.Symptom{"link": agent.LostPeer, "timeout": agent.LostPeer, "segfault": agent.Killed}
	var reports []logReport
	for _, file := range files {
		name, used := strings.TrimSuffix(filepath.Base(file), ".log"), places[:2]
		if name == "link.abort" {
			used = places
		}
		for _, place := range used {
			got := reportOf(t, wholeLog(t, name, place))
			if kind, _, _ := strings.Cut(name, "."); got.Symptom != cmp.Or(symptoms[kind], agent.Raised) {
				t.Errorf("%s: %s, from\n%s", name, got.Symptom, got.WithheldLines)
			}
			summary, _, _ := logtext.Split(got.Summary)
			reports = append(reports, logReport{name, place["peer"], got.DecisiveLine, got.WithheldLines, summary})
		}
	}
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	encoder.Encode(reports)
	if *updateReports {
		os.WriteFile(reportsFile, text.Bytes(), 0o644)
	}
	if text.String() != readText(t, reportsFile) {
		t.Errorf("the reports differ from %s: run this test with -update-reports, read the difference, "+
			"and run the agent's WholeLogsTest", reportsFile)
	}
}

func TestDecisiveLineReachesTheAgentHoweverFewLinesAreKept(t *testing.T) {
	for _, option := range []string{"--error-lines=0", "--error-lines=1"} {
		got := reportOf(t, wholeLog(t, "ecc.abort", places[0]), option)
		if !strings.HasSuffix(got.DecisiveLine, "uncorrectable ECC error encountered") || strings.Contains(got.ErrorLines, "ECC") {
			t.Errorf("%s: %+v", option, got)
		}
	}
}

func TestWatchedRankThatAbortsIsReportedByTheMessageOfItsAbort(t *testing.T) {
	for name, want := range map[string]string{"ecc.abort": "ECC error", "link.no-stack.abort": "remote process exited"} {
		fake := agenttest.Start(t, agenttest.GroupOfThree(1))
		// A write of this size returns only when the errors before it have been read.
		const lines = `os.write(2, os.environb[b"OUTPUT"] + b"\r" * 200_000); os.abort()`
		log := fill(readText(t, "testdata/logs/"+name+".log"), places[0])
		startRankWith(t, fake, "--fail-with-rank", "ulimit -c 0; python3 job.py; exit 1", lines, "OUTPUT="+log)

		got := awaitFailure(t, fake)
		if !strings.Contains(got.DecisiveLine, want) || (got.Symptom == agent.LostPeer) != strings.HasPrefix(name, "link") {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// wholeLog returns what a rank prints, and then what torchrun does.
func wholeLog(t *testing.T, name string, place map[string]string) string {
	bySignal := func(number int, name string) map[string]string {
		advice := fmt.Sprintf("Signal %d (%s) received by PID 411", number, name)
		return map[string]string{"code": fmt.Sprint(-number), "signal": " (" + name + ")", "advice": advice}
	}
	end := bySignal(11, "SIGSEGV")
	switch filepath.Ext(name) {
	case ".abort":
		end = bySignal(6, "SIGABRT")
	case ".exception":
		end = map[string]string{"code": "1", "signal": "", "advice": "To enable traceback see the documentation"}
	}
	return fill(readText(t, "testdata/logs/"+name+".log")+readText(t, "testdata/torchrun.txt"), end, place, places[0])
}

// fill replaces each ${name} by the first value that has the name.
func fill(text string, values ...map[string]string) string {
	return os.Expand(text, func(name string) string {
		for _, some := range values {
			if value, found := some[name]; found {
				return value
			}
		}
		panic("no value for " + name)
	})
}

func readText(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// reportOf returns what fusebox-run tells its agent about a command that prints the log, and fails.
func reportOf(t *testing.T, log string, options ...string) agent.Failure {
	fake := agenttest.Start(t, agenttest.GroupOfThree(1))
	r := prepare(t, fake.Endpoint, append(options, "--restarts=0", "--", "sh", "-c", "cat log >&2; exit 1")...)
	r.Dir = t.TempDir()
	// A write of this size returns only when the log before it has been read.
	writeBelow(t, r.Dir, "log", log+strings.Repeat("\r", 200_000))
	r.start(t)
	return awaitFailure(t, fake)
}

func awaitFailure(t *testing.T, fake *agenttest.Agent) agent.Failure {
	testenv.Eventually(t, "the failure is reported", func() bool { return fake.LastFailure().Epoch > 0 })
	return fake.LastFailure()
}

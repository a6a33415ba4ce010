// Package errorrow reads one row of a library's error: does it show a fault of this process, or only a lost peer? It
// also decides which parts of an error may leave the pod.
package errorrow

import (
	"regexp"
	"slices"
	"strings"
)

// UncaughtHeader begins the last words of a program in C++, as from the watchdog of NCCL.
const UncaughtHeader = "terminate called after throwing"

// Excerpt is what a report keeps of a command's error output.
type Excerpt struct {
	// Lines are for a person to read.
	Lines string
	// Decisive is the row that says most about the error, by which errors are compared. Lines may cut or lack it. It is
	// empty if the output has no traceback and no crash.
	Decisive string
	// Class and Place are those of the exception, and may leave the pod. Each is empty if it is not known.
	Class, Place string
}

// The expressions are compiled at the first error, because an idle supervisor must stay small.
func anyOf(patterns ...string) func() *regexp.Regexp {
	return lazily("(?i)" + strings.Join(patterns, "|"))
}

var (
	lostPeer = anyOf(
		// Sockets, and gloo.
		`connection (closed|reset) by (remote )?peer`, `broken pipe`, `ConnectionRefusedError`,
		`gloo.*(timed out|timeout|socket closed|connection refused|connectFullMesh)`, `caused pair closure`,
		`failed to pass monitoredBarrier`,
		// NCCL, its watchdogs, and DeepEP.
		`ncclRemoteError`, `remote process exited`, `collective operation timeout`, `NCCL communicator was aborted`,
		`connect to \S+<\d+> failed`, `got completion from peer`, `aborting process on rank \d+ due to timeout`,
		`retrieving ncclUniqueId from`, `socket\w*Connect.*connection refused`, `DeepEP error: .*timeout`,
		// PyTorch's store and rendezvous.
		`DistStoreError`, `connection was likely closed`, `failed to recv, got 0 bytes`, `RuntimeError: Socket Timeout`,
		`client socket has (timed out|failed to connect to any)`, `timed out initializing process group`,
		`Rendezvous(Connection|Timeout|Closed)Error`, `(Runtime|DistNetwork)Error: (connection refused|wait timeout)`,
		`wait timeout after \d+ms, keys`, `timeout waiting for key`,
		// JAX and Horovod.
		`another task died`, `distributed service detected fatal errors`, `barrier timed out`, `Horovod has been shut down`,
	)
	ownFault = anyOf(
		`CUDA (error|failure)`, `uncorrectable (ECC|NVLink) error`,
		`out of memory`, `nccl(UnhandledCuda|InvalidUsage|InvalidArgument)`, `DataLoader worker`,
	)
	address        = anyOf(`[0-9a-f]*[.:][0-9a-f.:]+(<\d+>|\]:\d+)`)
	cudaFailure    = anyOf(slices.Concat([]string{`Cuda failure (\d+ )?'[^']*'`}, ncclLacksMemory)...)
	explainedBelow = anyOf(`(?-i:NCCL|Dist\w*Error|(Xla|Jax)RuntimeError|Horovod)`)
)

// Decides returns where the row's first decisive words end, or 0, and whether they only show a lost peer.
func Decides(row string) (end int, victim bool) {
	lost, own := lostPeer().FindStringIndex(row), ownFault().FindStringIndex(row)
	switch {
	case own != nil && (lost == nil || own[0] < lost[0]):
		return own[1], false
	case lost != nil:
		return lost[1], true
	}
	return 0, false
}

// IsExplainedBelow returns whether the exception is one of a communication library, which gives its reason on a later
// row. Below any other exception, the rows may be those of another rank.
func IsExplainedBelow(exception string) bool { return explainedBelow().MatchString(exception) }

// NamesCudaFailure returns where the error of CUDA ends in the row, or 0. NCCL gives it three rows below its own
// "unhandled cuda error", which reads the same for a broken GPU and for lack of memory.
func NamesCudaFailure(row string) (end int) {
	if found := cudaFailure().FindStringIndex(row); found != nil {
		return found[1]
	}
	return 0
}

// NamesPeer returns where the address of a lost peer ends in the row, or 0.
func NamesPeer(row string) (end int) {
	if found := address().FindStringIndex(row); found != nil && lostPeer().MatchString(row) {
		return found[1]
	}
	return 0
}

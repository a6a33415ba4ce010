// Package errorrow reads one row of a library's error: does it show a fault of this process, or only a lost peer?
package errorrow

import (
	"regexp"
	"strings"
	"sync"
)

// The expressions are compiled at the first error, because an idle supervisor must stay small.
func anyOf(patterns ...string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile("(?i)" + strings.Join(patterns, "|")) })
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
	address = anyOf(`[0-9a-f]*[.:][0-9a-f.:]+(<\d+>|\]:\d+)`)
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

// NamesPeer returns where the address of a lost peer ends in the row, or 0.
func NamesPeer(row string) (end int) {
	if found := address().FindStringIndex(row); found != nil && lostPeer().MatchString(row) {
		return found[1]
	}
	return 0
}

package vitals

import (
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

// pausedRank is testdata/paused_rank.py with its children. Its readings are a virtual hour apart, so no rate is a sign of life.
type pausedRank struct {
	reader Reader
	judge  Judge
	ranks  map[int]Rank
	at     time.Time
}

// startPaused returns after the first reading of the pause.
func startPaused(t *testing.T, name string, rank Rank) *pausedRank {
	t.Parallel()
	script, _ := filepath.Abs("testdata/paused_rank.py")
	command := exec.Command("python3", "-Wignore", script, name)
	command.Dir, command.Stderr, command.SysProcAttr = t.TempDir(), os.Stderr, &syscall.SysProcAttr{Setpgid: true}
	command.Env = append(os.Environ(), "PORT="+serveEcho(t), "TMPDIR="+command.Dir)
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	pid := command.Process.Pid
	t.Cleanup(func() { syscall.Kill(-pid, syscall.SIGKILL); command.Wait() })
	testenv.Eventually(t, "the pause begins", func() bool {
		_, err := os.Stat(filepath.Join(command.Dir, "paused"))
		return err == nil
	})
	r, pids := &pausedRank{ranks: map[int]Rank{pid: rank}, at: time.Unix(0, 0)}, family(pid)
	r.reader = Reader{Processes: func() []int { return pids }, AgentPorts: func() []int { return nil }}
	r.read()
	return r
}

func (r *pausedRank) read() (Snapshot, Sign) {
	snapshot := r.reader.Read(r.ranks, nil, false)
	r.at = r.at.Add(time.Hour)
	// Other tests share the network of this one.
	snapshot.At, snapshot.NetworkBytes = r.at, 0
	return snapshot, r.judge.SignOfLife(snapshot)
}

// family returns the process and its descendants, parents first.
func family(root int) []int {
	children := map[int][]int{}
	files, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range files {
		if stat, _ := os.ReadFile(file); len(stat) > 0 {
			parent := int(number(afterName(string(stat))[1]))
			children[parent] = append(children[parent], int(number(filepath.Base(filepath.Dir(file)))))
		}
	}
	pids := []int{root}
	for i := 0; i < len(pids); i++ {
		pids = append(pids, children[pids[i]]...)
	}
	return pids
}

func serveEcho(t *testing.T) (port string) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go func() { io.Copy(conn, conn); conn.Close() }()
		}
	}()
	return strconv.Itoa(listener.Addr().(*net.TCPAddr).Port)
}

func TestRankThatWaitsForAChildThatAdvancesIsAlive(t *testing.T) {
	for name, rank := range map[string]Rank{
		"runs_a_grader":                {Role: Worker},
		"runs_a_grader_in_a_shell":     {Role: Waiter},
		"runs_a_grader_that_only_asks": {Role: Worker},
		"runs_a_grader_with_asyncio":   {Role: Worker, AwaitsThread: true},
		"polls_a_graders_pidfd":        {Role: Worker},
		"runs_a_grader_per_sample":     {Role: Worker},
		"reads_a_graders_lines":        {Role: Worker},
		"captures_a_graders_output":    {Role: Worker},
		"asks_a_long_lived_grader":     {Role: Worker},
		"maps_over_a_pool":             {Role: Worker, AwaitsThread: true},
	} {
		t.Run(name, func(t *testing.T) {
			r, signs := startPaused(t, name, rank), 0
			testenv.Eventually(t, "ten readings show life", func() bool {
				if _, sign := r.read(); sign == Child {
					signs++
				}
				return signs == 10
			})
		})
	}
}

// In each case, an uploader writes and sends all the time, and a thread of the rank reads its output.
func TestHelpersDoNotKeepAHungRankAlive(t *testing.T) {
	for name, rank := range map[string]Rank{
		"waits_for_a_lock":             {Role: Worker},
		"waits_for_a_stuck_child":      {Role: Worker},
		"waits_for_a_child_that_polls": {Role: Worker},
		"waits_for_a_stuck_loader":     {Role: Worker},
		"spins_in_a_collective":        {Role: Waiter},
	} {
		t.Run(name, func(t *testing.T) {
			r, last, uploads := startPaused(t, name, rank), int64(0), 0
			testenv.Eventually(t, "ten readings show uploads", func() bool {
				snapshot, sign := r.read()
				if sign != "" {
					t.Fatalf("the sign %q in %+v", sign, snapshot)
				}
				var total int64
				for _, each := range snapshot.Processes {
					total += each.Bytes
				}
				if total != last {
					last, uploads = total, uploads+1
				}
				return uploads == 10
			})
		})
	}
}

package diagnose

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/process"
)

const onHangTimeout = 10 * time.Second

// Reporter tells the agent and the container's log what the command hangs in.
type Reporter struct {
	Client agent.Client
	Host   *process.Host
	// OnHang is a shell command whose output is added; it may be empty.
	OnHang string
	Log    func(string)
	// WaitsForRanks asks the probe of a process. It is nil without --watch-ranks.
	WaitsForRanks func(pid int) bool

	running sync.Mutex
}

// Report diagnoses the command, unless an earlier diagnosis is still running. pid is the hung process, or 0.
func (r *Reporter) Report(ctx context.Context, hang agent.Hang, pid int) {
	if !r.running.TryLock() {
		return
	}
	defer r.running.Unlock()
	candidates := r.Host.Processes()
	if slices.Contains(candidates, pid) {
		candidates = []int{pid}
	}
	worker, activity := Inspect(candidates)
	if r.WaitsForRanks != nil && r.WaitsForRanks(pid) {
		// The kernel shows that as a lock, or as a busy loop.
		activity = "waiting for other ranks"
	}
	r.send(ctx, activity, "")
	line := fmt.Sprintf("the group has waited for this pod for %.0f s", hang.Seconds)
	if activity != "" {
		line += "; the command is " + activity
	}
	r.Log(line)
	if r.OnHang == "" || worker == 0 || ctx.Err() != nil {
		return
	}
	output, err := r.Host.Capture(r.OnHang, append(os.Environ(), "FUSEBOX_PID="+strconv.Itoa(worker)), onHangTimeout)
	if err != nil {
		output += "\n--on-hang failed: " + err.Error()
	}
	// The command may have made the application print its stack, so the error lines are read again.
	output = strings.TrimSpace(output)
	r.send(ctx, activity, output)
	// When the output stays in the pod, the client has logged it.
	if output != "" && r.Client.CopiesText {
		r.Log("output of --on-hang:\n" + output)
	}
}

func (r *Reporter) send(ctx context.Context, activity, output string) {
	last := r.Host.ErrorLines()
	found := agent.Diagnosis{Activity: activity, ErrorLines: last.Lines, Summary: last.Summary(), Output: output}
	if err := r.Client.Diagnose(ctx, found); err != nil && ctx.Err() == nil {
		r.Log(fmt.Sprintf("the agent did not take the diagnosis, so only this log has it: %v", err))
	}
}

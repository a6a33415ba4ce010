package rankwatch

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	// dumpTime is how long the end of a hung command waits for the stack of a silent rank.
	dumpTime = 300 * time.Millisecond
	dumpPoll = 20 * time.Millisecond
)

// dump says how a rank writes its stack without the interpreter's lock: at that signal, to that descriptor.
type dump struct {
	Signal, Descriptor int
	Inode              uint64
}

// Stacks returns one entry for the log for each distinct stack of the ranks' main threads. It interrupts silent ranks
// with a signal, so it is only for a command that is about to be ended.
func (t *table) Stacks() []string {
	reports := t.current(time.Now())
	var dumps sync.WaitGroup
	for i, each := range reports {
		if each.State == "silent" {
			dumps.Go(func() { reports[i].Stack = each.Dump.request(each.PID, dumpTime) })
		}
	}
	dumps.Wait()
	return groupStacks(reports)
}

// groupStacks puts the rarest stack first, since it is the likeliest cause.
func groupStacks(reports []report) (entries []string) {
	var texts []string
	owners := map[string][]string{}
	for _, each := range reports {
		text := fmt.Sprintf("(%s), innermost call first:\n%s", each.State, each.Stack)
		if each.Stack == "" {
			text = fmt.Sprintf("(%s) is unknown", each.State)
		}
		if each.State == "joining" {
			continue
		}
		if owners[text] == nil {
			texts = append(texts, text)
		}
		owners[text] = append(owners[text], strconv.Itoa(each.Rank.Rank))
	}
	slices.SortStableFunc(texts, func(a, b string) int { return cmp.Compare(len(owners[a]), len(owners[b])) })
	for _, text := range texts {
		noun := "rank"
		if len(owners[text]) > 1 {
			noun = "ranks"
		}
		entries = append(entries, fmt.Sprintf("the stack of %s %s %s", noun, strings.Join(owners[text], ", "), text))
	}
	return entries
}

// request returns the stack, or nothing. The main thread takes the signal itself, so its stack cannot change meanwhile.
func (d dump) request(pid int, limit time.Duration) string {
	path := fmt.Sprintf("/proc/%d/fd/%d", pid, d.Descriptor)
	var file syscall.Stat_t
	// The program may have closed the descriptor, and opened a file of its own under that number.
	if d.Signal <= 0 || syscall.Stat(path, &file) != nil || file.Ino != d.Inode || file.Nlink > 0 || !catches(pid, d.Signal) {
		return ""
	}
	syscall.Tgkill(pid, pid, syscall.Signal(d.Signal))
	var text []byte
	for began := time.Now(); time.Since(began) < limit; {
		time.Sleep(dumpPoll)
		more, _ := os.ReadFile(path)
		if len(more) < len(text) || len(more) == len(text) && bytes.Count(text, []byte("\n")) > 1 {
			break
		}
		text = more
	}
	_, frames, _ := strings.Cut(string(text), "\n")
	return strings.TrimRight(frames, "\n")
}

// catches returns whether the process has a handler for the signal, which would otherwise kill it.
func catches(pid, signal int) bool {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	_, rest, _ := strings.Cut(string(status), "SigCgt:\t")
	digits, _, _ := strings.Cut(rest, "\n")
	mask, _ := strconv.ParseUint(digits, 16, 64)
	return mask>>(signal-1)&1 == 1
}

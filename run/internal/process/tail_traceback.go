package process

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"fusebox.dev/run/internal/errorrow"
)

const (
	// tracebackPrintTime is the time within which an exception's message, or a chain of tracebacks, is printed.
	tracebackPrintTime = 250 * time.Millisecond
	// tracebackMaxAge is how long a process, or its launcher, may take to end after its traceback.
	tracebackMaxAge = 10 * time.Second
	// exceptionMaxAge is how long other output may follow an exception that still explains it. torchrun gives its
	// workers 30 s to end, and then prints its summary.
	exceptionMaxAge = 45 * time.Second

	// uncaughtReason precedes the message of an uncaught exception of C++, on a row below its header.
	uncaughtReason = "what():"

	maxTracebacks     = 32
	maxTracebackLines = 64
)

var (
	tracebackHeader = []byte("Traceback (most recent call last)")
	// crashHeaders name the error of a program in C++, Java or Go, or of the Python interpreter, before its stack.
	crashHeaders = [][]byte{
		[]byte(errorrow.UncaughtHeader), []byte(`Exception in thread "`), []byte("panic: "),
		[]byte("Fatal Python error: "), []byte("Aborting process on rank "), []byte("Terminating process because"),
	}

	// chainLink precedes the next traceback of one error, in Python and in torch.multiprocessing.spawn.
	chainLink  = regexp.MustCompile(`above exception|terminated with the following error`)
	rankPrefix = regexp.MustCompile(`\[rank\d+\]: ?`)
	// summaryRank matches a failed worker in torchrun's summary. The last one is the root cause.
	summaryRank = regexp.MustCompile(`rank +: (\d+) \(local_rank`)
	// exceptionName needs a small letter, which a log level such as INFO lacks.
	exceptionName = regexp.MustCompile(`^([A-Za-z_][\w.<>]*[a-z][\w.<>]*)(: |:?$)`)
	usualName     = regexp.MustCompile(`(Error|Exception|Interrupt|Exit|Group)$`)
)

// traceback is an error in the output.
type traceback struct {
	at time.Time
	// rank is the prefix that torch.distributed gives each line, if any.
	rank string
	// rootRank is the prefix of the root cause in the summary of a launcher's traceback.
	rootRank string
	// crash is whether this is another report than a Python traceback.
	crash bool
	// chained is whether it continues the traceback before it. Another process's traceback does not.
	chained bool
	// margin is the width of all prefixes, such as a launcher's or a logger's. It is -1 before the first frame.
	margin int
	// name is that of the exception, which was printed at namedAt.
	name    string
	namedAt time.Time
	// exception is the line with the name, and message is the line after it.
	exception, message line
	// decisive is the first line from the exception on that shows whose fault it is, and detail the first with
	// a peer's address or with the error of CUDA behind one of NCCL.
	decisive, detail line
	// reason is the whole row that says more than the exception's own; empty if there is none.
	reason string
	// place is the innermost frame of the program's own code, or else of a library.
	place      string
	isOwnPlace bool
	// last is the end of the output when the traceback was complete.
	last []line
}

// isLaunchers returns whether this is torchrun's own traceback, which only says that a worker has failed.
func (b *traceback) isLaunchers() bool { return strings.HasSuffix(b.name, "ChildFailedError") }

func (b *traceback) isComplete(now time.Time) bool {
	if b.exception.row == 0 {
		return now.Sub(b.at) > tracebackMaxAge
	}
	return now.Sub(b.namedAt) >= tracebackPrintTime
}

func (b *traceback) add(next line, now time.Time) {
	// A progress bar writes a row again and again.
	b.last = slices.DeleteFunc(b.last, func(old line) bool { return old.row >= next.row })
	b.last = append(b.last[max(0, len(b.last)-maxTracebackLines+1):], next)
	if b.margin < 0 {
		b.margin = strings.Index(next.text, `  File "`)
	}
	b.notePlace(next.text)
	// Another process may have printed "loss: 0.3" between the frames, so a usual name replaces an unusual one.
	name := b.nameIn(next.text)
	if name != "" && !b.crash && (b.name == "" || usualName.MatchString(name) && !usualName.MatchString(b.name)) {
		b.name, b.namedAt, b.exception, b.message = name, now, next, line{}
		b.decisive, b.detail, b.reason = line{}, line{}, ""
	} else if b.exception.row != 0 && b.message.row == 0 && next.row > b.exception.row {
		b.message = next
	}
	if b.isLaunchers() {
		if match := summaryRank.FindStringSubmatch(next.text); match != nil {
			b.rootRank = "[rank" + match[1] + "]:"
		}
	}
	if b.exception.row != 0 && next.row-b.exception.row < maxTracebackLines {
		b.read(next)
	}
}

// notePlace reads a frame. Python prints the innermost one last, before the message. A crash prints it first.
func (b *traceback) notePlace(text string) {
	if !b.crash && b.exception.row != 0 {
		return
	}
	place, inLibrary := errorrow.Place(text)
	isBetter := b.place == "" || !inLibrary && !b.isOwnPlace || !b.crash && inLibrary != b.isOwnPlace
	if place != "" && isBetter {
		b.place, b.isOwnPlace = place, !inLibrary
	}
}

func (b *traceback) read(next line) {
	if end, _ := errorrow.Decides(next.text); end > 0 && b.decisive.row == 0 {
		b.decisive = showing(next, end)
	}
	cudaEnd := errorrow.NamesCudaFailure(next.text)
	if end := max(errorrow.NamesPeer(next.text), cudaEnd); end > 0 && b.detail.row == 0 {
		b.detail = showing(next, end)
	}
	if !b.crash && !errorrow.IsExplainedBelow(b.exception.text) {
		return
	}
	isFirst := b.reason == "" && (b.decisive.row == next.row || strings.Contains(next.text, uncaughtReason))
	if isFirst || cudaEnd > 0 && strings.Contains(b.reason, "unhandled cuda error") {
		b.reason = next.text
	}
}

// with returns the excerpt of this error, which may be nil, with those lines.
func (b *traceback) with(lines string) errorrow.Excerpt {
	if b == nil {
		return errorrow.Excerpt{Lines: lines}
	}
	class := errorrow.Class(b.name)
	if b.crash {
		class = errorrow.ThrownClass(b.exception.text)
	}
	return errorrow.Excerpt{Lines: lines, Decisive: b.saysMost(), Class: class, Place: b.place}
}

// saysMost returns the row by which this error is compared with others, without the prefixes of launchers and loggers.
func (b *traceback) saysMost() string {
	text := cmp.Or(b.reason, b.exception.text)
	// The rows of a message may lack the prefixes that the exception's row has.
	if prefixes := b.exception.text[:min(max(0, b.margin), len(b.exception.text))]; !b.crash {
		text = strings.TrimPrefix(text, prefixes)
	}
	return strings.TrimSpace(shorten(text, maxExceptionBytes))
}

// awaitsReason returns whether an uncaught exception of C++ has printed its header, but not yet its message.
func (b *traceback) awaitsReason(now time.Time) bool {
	return b.crash && b.reason == "" && strings.Contains(b.exception.text, errorrow.UncaughtHeader) && !b.isComplete(now)
}

// showing cuts the line's beginning if an excerpt would otherwise lose the words that end there.
func showing(whole line, end int) line {
	if over := end - (maxLineBytes - 2*len(cutMark)); over > 0 {
		whole.text = cutMark + whole.text[over:]
	}
	return whole
}

func (b *traceback) important() []line { return []line{b.exception, b.decisive, b.detail, b.message} }

func (b *traceback) nameIn(text string) string {
	margin := max(0, b.margin)
	if rank := rankPrefix.FindStringIndex(text); rank != nil && b.margin < 0 {
		margin = rank[1]
	}
	if match := exceptionName.FindStringSubmatch(text[min(margin, len(text)):]); match != nil {
		return match[1]
	}
	return ""
}

// tracebacks are the latest errors in the output, oldest first. Not thread-safe.
type tracebacks []*traceback

// onRow passes a finished row to the traceback that it begins or belongs to.
func (all *tracebacks) onRow(shown *screen, row int64, text, ending []byte, now time.Time) {
	// When ranks abort at the same time, several headers may precede the first message. They count as one abort, because
	// otherwise the first would have no reason.
	if len(*all) > 0 && (*all)[len(*all)-1].awaitsReason(now) && bytes.Contains(text, []byte(errorrow.UncaughtHeader)) &&
		!bytes.Contains(text, []byte(uncaughtReason)) {
		return
	}
	python := bytes.Contains(text, tracebackHeader) || bytes.Contains(ending, tracebackHeader)
	if python || slices.ContainsFunc(crashHeaders, func(header []byte) bool { return startsLine(text, header) }) {
		begun := &traceback{at: now, rank: string(rankPrefix.Find(text)), crash: !python, margin: -1}
		if python {
			begun.last = shown.lines(maxTracebackLines, row)
			begun.chained = len(begun.last) > 0 && slices.ContainsFunc(begun.last[max(0, len(begun.last)-3):],
				func(before line) bool { return chainLink.MatchString(before.text) })
		} else {
			begun.exception, begun.namedAt = line{row, string(text)}, now
		}
		all.add(begun)
		return
	}
	for _, open := range slices.Backward(*all) {
		if open.isComplete(now) {
			return
		}
		// The ranks of a pod share the pipe, so their lines may alternate.
		if rank := rankPrefix.Find(text); rank == nil || strings.TrimSpace(string(rank)) == strings.TrimSpace(open.rank) {
			if len(bytes.TrimSpace(text[len(rank):])) > 0 {
				open.add(line{row, string(text)}, now)
			}
			return
		}
	}
}

// startsLine returns whether the text begins with the header, or has it behind a launcher's prefix.
func startsLine(text, header []byte) bool {
	at := bytes.Index(text, header)
	return at == 0 || at > 0 && bytes.ContainsAny(text[max(0, at-2):at], ":]")
}

// add keeps the first recent tracebacks and the latest one, however many are printed.
func (all *tracebacks) add(begun *traceback) {
	if len(*all) == maxTracebacks {
		drop := maxTracebacks - 1
		if begun.at.Sub((*all)[0].at) > tracebackMaxAge {
			drop = 0
		}
		*all = slices.Delete(*all, drop, drop+1)
	}
	*all = append(*all, begun)
}

// rootCause returns the traceback of the rank that the launcher's summary names, or nil. PyTorch gives its prefix only
// to an exception that nothing has caught.
func (all tracebacks) rootCause(launchers *traceback) *traceback {
	for _, past := range slices.Backward(all[:slices.Index(all, launchers)]) {
		if launchers.rootRank == "" || past.isLaunchers() || launchers.at.Sub(past.at) > exceptionMaxAge {
			break
		}
		if past.name != "" && strings.TrimSpace(past.rank) == launchers.rootRank {
			return past
		}
	}
	return nil
}

// firstRecent returns when the first recent abort or Python traceback began, and the last traceback of its chain, or nil.
// The root cause of a recent summary counts as recent.
func (all tracebacks) firstRecent(now time.Time) (began time.Time, found *traceback) {
	abort := all.firstAbort(now)
	for _, next := range all {
		switch {
		case found == nil && next == abort:
			return next.at, next
		case next.crash || now.Sub(next.at) > tracebackMaxAge:
		case found == nil:
			began, found = next.at, next
		case next.at.Sub(began) < tracebackPrintTime && next.rank == found.rank && next.name != "" &&
			!next.isLaunchers() && (next.chained || found.name == ""):
			found = next
		}
		if root := all.rootCause(next); root != nil && now.Sub(next.at) <= tracebackMaxAge && root.at.Before(began) {
			began, found = root.at, root
		}
	}
	return began, found
}

// firstAbort returns the first recent crash that gives its reason, or nil.
func (all tracebacks) firstAbort(now time.Time) *traceback {
	for _, next := range all {
		hasReason := next.decisive.row != 0 || strings.Contains(next.exception.text, errorrow.UncaughtHeader)
		if next.crash && hasReason && now.Sub(next.at) <= tracebackMaxAge {
			return next
		}
	}
	return nil
}

// explaining returns the latest exception that may explain the output of that time, or nil, and its lines, the most
// important first. A launcher's exception comes after that of its root cause, or else of its last worker.
func (all tracebacks) explaining(output time.Time) (cause *traceback, important []line) {
	var launchers []line
	for _, past := range slices.Backward(all) {
		switch {
		case past.exception.row == 0 || past.at.After(output) || output.Sub(past.at) > exceptionMaxAge:
		case past.isLaunchers():
			cause, launchers = past, []line{past.exception}
			if root := all.rootCause(past); root != nil {
				return root, append(root.important(), launchers...)
			}
		default:
			return past, append(past.important(), launchers...)
		}
	}
	return cause, launchers
}

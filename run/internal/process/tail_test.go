package process

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"
	"time"
	"unicode/utf8"
)

func TestTracebackReturnsTheEarliestOfTheLast10SecondsWithItsLastLines(t *testing.T) {
	var output tail
	start := time.Unix(1000, 0)
	write := func(milliseconds time.Duration, text string) {
		output.add([]byte(text), start.Add(milliseconds*time.Millisecond))
	}
	write(0, "Traceback (most recent call last):\nhandled long ago\n")
	write(20_000, "[rank2]: Traceback (most recent call last):\n")
	write(20_010, "  line 7\nValueError\n")
	write(23_000, "Traceback (most recent call last):\nChildFailedError\n")

	if at, lines := output.tracebackLines(2, start.Add(24*time.Second)); at.Sub(start) != 20*time.Second ||
		lines != "  line 7\nValueError" {
		t.Errorf("%v, %q", at.Sub(start), lines)
	}
	if at, _ := output.tracebackLines(2, start.Add(time.Minute)); !at.IsZero() {
		t.Error(at)
	}
}

const (
	frames = "Traceback (most recent call last):\n  File \"train.py\", line 7, in <module>\n    load()\n"

	torchrunSummary = "E1226 10:00:00.000 7 api.py:869] failed (exitcode: 1) local_rank: 0 (pid: 9)\n" + frames +
		"torch.distributed.elastic.multiprocessing.errors.ChildFailedError: \n==========\ntrain.py FAILED\n----------\n" +
		"Failures:\n  <NO_OTHER_FAILURES>\n----------\nRoot Cause (first observed failure):\n[0]:\n  time : now\n" +
		"  host : a\n  rank : 0 (local_rank: 0)\n  exitcode : 1 (pid: 9)\n  error_file: <N/A>\n==========\n"
)

var someTime = time.Unix(1000, 0)

// tailOf returns a tail that has read the output in pieces of that size.
func tailOf(output string, pieceBytes int) *tail {
	read := &tail{}
	for ; output != ""; output = output[min(pieceBytes, len(output)):] {
		read.add([]byte(output[:min(pieceBytes, len(output))]), someTime)
	}
	return read
}

func (t *tail) tracebackLines(count int, now time.Time) (time.Time, string) {
	at, found := t.traceback(count, now)
	return at, found.Lines
}

func prefixed(prefix, text string) string {
	return prefix + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+prefix) + "\n"
}

func refreshes(format string) string {
	var bar strings.Builder
	for i := range 1000 {
		fmt.Fprintf(&bar, format, i+1)
	}
	return bar.String()
}

func TestErrorLinesAreThoseThatATerminalShowsAfter(t *testing.T) {
	for name, c := range map[string]struct{ output, want string }{
		"a progress bar":        {"warning\n" + refreshes("\r%d/1000"), "warning\n1000/1000"},
		"a bar that ends in CR": {"warning\n" + refreshes("%d/1000\r"), "warning\n1000/1000"},
		"a shorter refresh":     {"a long text\rshort\n", "short"},
		"CR LF":                 {"one\r\ntwo\r\r\n", "one\ntwo"},
		"a bar that erases":     {"warning\n" + refreshes("\x1b[2K\x1b[1G\x1b[32m%d\x1b[0m\x1b[K"), "warning\n1000"},
		"a cleared bar":         {"warning\n\r5/9\r   \r", "warning"},
		"backspaces":            {"step     " + refreshes("\b\b\b\b%4d"), "step 1000"},
		"nested tqdm bars": {
			"warning\n" + refreshes("\router %[1]d\n\rinner %[1]d\x1b[A\n\n\rthird %[1]d\x1b[A\x1b[A"),
			"warning\nouter 1000\ninner 1000\nthird 1000",
		},
		"a redrawn block":            {"warning\na\nb\n" + refreshes("\x1b[2F\x1b[Ja %[1]d\nb %[1]d\n"), "warning\na 1000\nb 1000"},
		"an error over an inner bar": {"\router\n\ra long inner bar\x1b[A\nerror\n", "outer\nerror"},
		"links and character sets":   {"\x1b]8;;file:a\x1b\\a\x1b]8;;\a\x1b(B\x1b[?25l\x00b\n", "ab"},
		"a sequence without its end": {"\x1b]0;title\nerror\n", "error"},
		"a move above the first row": {"one\x1b[99999999999999999999A\rtwo\x1b[9B\n", "two"},
		"invalid UTF-8":              {"a\xff\xfeb\n", "a\uFFFDb"},
		"long lines": {
			"x" + strings.Repeat("é", 3000) + "\n" + strings.Repeat("€", 3000),
			"x" + strings.Repeat("é", 97) + "[...]\n" + strings.Repeat("€", 211) + "[...]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			for _, pieceBytes := range []int{1, 7, 64 << 10} {
				if got := tailOf(c.output, pieceBytes).lines(10).Lines; got != c.want {
					t.Errorf("in pieces of %d bytes: %q", pieceBytes, got)
				}
			}
		})
	}
}

func TestExceptionNameIsInEveryReportWhenItsTraceback(t *testing.T) {
	const exception = "RuntimeError: Error(s) in loading"
	long := frames + exception + strings.Repeat(` "7.bias",`, 512) + "\n"
	tall := frames + exception + "\n" + strings.Repeat("\tsize mismatch for "+strings.Repeat("é", 90)+"\n", 50)
	other := frames + "OSError: another\n"
	for name, output := range map[string]string{
		"has a message of 5 KiB":     long,
		"has a message of 50 lines":  tall,
		"has a message of 999 lines": tall + strings.Repeat("frame #1\n", 949),
		"has a CR in its message":    frames + exception + "\rrest\n",
		"has the prefix of a rank":   prefixed("[rank0]: ", tall),
		"has several prefixes":       prefixed("[default0]:[rank0]: ", tall),
		"has the prefix of mpirun":   prefixed("[1,0]<stderr>:", tall),
		"is coloured":                strings.Replace(tall, "RuntimeError", "\x1b[1;35mRuntimeError\x1b[0m", 1),
		"precedes torchrun's":        prefixed("[rank0]: ", tall) + torchrunSummary,
		"precedes it without a rank": long + torchrunSummary,
		"ends a chain":               other + "\nDuring handling of the above exception, another exception occurred:\n\n" + tall,
		"is raised again by spawn":   frames + "ProcessRaisedException: \n\n-- Process 1 terminated with the following error:\n" + tall,
		"follows an unfinished line": strings.Repeat(".", 5000) + tall,
		"is interrupted by a log":    strings.Replace(tall, "    load()\n", "loss: 0.3\nINFO: saved\n", 1),
		"precedes nested bars":       tall + refreshes("\router %[1]d\n\rinner %[1]d\x1b[A"),
	} {
		t.Run(name, func(t *testing.T) {
			for _, count := range []int{1, 10, 1000} {
				read := tailOf(output, 100)
				_, traceback := read.tracebackLines(count, someTime)
				for _, report := range []string{traceback, read.lines(count).Lines} {
					if !strings.Contains(report, exception) || len(report) > 1024 || !utf8.ValidString(report) {
						t.Errorf("%d lines, %d bytes: %s", count, len(report), report)
					}
				}
			}
		})
	}
}

func TestTracebackWithManyMessageLinesShowsTheFirstAndTheLastAroundAMark(t *testing.T) {
	_, got := tailOf(frames+"KeyError: a\nb\nc\nd\ne\nf\n", 100).tracebackLines(4, someTime)

	if got != "KeyError: a\nb\n[...]\ne\nf" {
		t.Error(got)
	}
}

func TestTracebackHasOnlyTheFirstRanksLinesWhenTwoRanksAlternate(t *testing.T) {
	var output string
	for text := range strings.Lines(frames) {
		output += "[rank3]: " + text + "[rank1]: " + text
	}
	output += "[rank1]: OSError: reset by peer\n[rank3]: KeyError: a\n"

	if _, got := tailOf(output, 100).tracebackLines(2, someTime); got != "[rank3]:     load()\n[rank3]: KeyError: a" {
		t.Error(got)
	}
}

func TestTracebackHasItsExceptionWhenItIsPrintedSlowly(t *testing.T) {
	read := tailOf(frames, 100)
	read.add([]byte("KeyError: a\n"), someTime.Add(2*time.Second))
	read.add([]byte("cleaning up\n"), someTime.Add(3*time.Second))

	if _, got := read.tracebackLines(2, someTime.Add(3*time.Second)); got != "    load()\nKeyError: a" {
		t.Error(got)
	}
}

func TestTorchrunsSummaryIsReportedWithItsWorkersExceptionUnlessThatIsOld(t *testing.T) {
	for delay, want := range map[time.Duration]bool{31 * time.Second: true, time.Hour: false} {
		read := tailOf(frames+"KeyError: a\n", 100)
		read.add([]byte(torchrunSummary), someTime.Add(delay))

		_, got := read.tracebackLines(10, someTime.Add(delay))

		if strings.Contains(got, "KeyError: a") != want || !strings.Contains(got, "ChildFailedError") ||
			!strings.Contains(got, "exitcode : 1") {
			t.Errorf("after %v: %s", delay, got)
		}
	}
}

func TestRootCauseOfTorchrunsSummaryIsTheErrorWhenTheOtherRanksEndSlowly(t *testing.T) {
	for _, delay := range []time.Duration{4 * time.Second, 9 * time.Second, 12 * time.Second, 34 * time.Second} {
		read := tailOf(prefixed("[rank0]: ", frames+"ValueError: a bad batch"), 100)
		victim := prefixed("[rank1]: ", frames+"RuntimeError: Connection closed by peer")
		read.add([]byte(victim), someTime.Add(3*time.Second))
		summary := strings.Replace(torchrunSummary, "<NO_OTHER_FAILURES>", "rank : 1 (local_rank: 1)", 1)
		read.add([]byte(summary), someTime.Add(delay))

		at, first := read.tracebackLines(10, someTime.Add(delay))

		for _, got := range []string{first, read.lines(10).Lines} {
			if !at.Equal(someTime) || !strings.Contains(got, "a bad batch") || strings.Contains(got, "by peer") {
				t.Errorf("after %v, dated %v: %s", delay, at.Sub(someTime), got)
			}
		}
	}
}

func TestErrorLinesNameAnUncaughtExceptionOfCpp(t *testing.T) {
	const head = "terminate called after throwing an instance of 'c10::Error'\n  what():  timeout\n"
	read := tailOf(head+strings.Repeat("frame\n", 50), 100)

	if at, lines := read.tracebackLines(3, someTime); at != someTime || lines != read.lines(3).Lines || lines != head+"[...]\nframe" {
		t.Error(at, read.lines(3).Lines)
	}
}

func TestTailStaysSmallAndItsReportsValidWhateverTheCommandPrints(t *testing.T) {
	pieces := []string{
		frames, "KeyError: ", "[rank1]: ", "panic: ", "\n", "\r", "\b", "\x1b", "[", "]", "\x1b[3A", "\x1b[J", "\x1b[2K",
		"\xff", "€", " ", strings.Repeat("€", 300), strings.Repeat("a\xff", 90), strings.Repeat("9", 900),
	}
	random := rand.New(rand.NewPCG(1, 2))
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	read := &tail{}
	for i := range 100_000 {
		now := someTime.Add(time.Duration(i) * time.Millisecond)
		if read.add([]byte(pieces[random.IntN(len(pieces))]), now); i%100 > 0 {
			continue
		}
		_, traceback := read.tracebackLines(1000, now)
		for _, report := range []string{traceback, read.lines(1000).Lines} {
			if len(report) > 1024 || !utf8.ValidString(report) || strings.ContainsAny(report, "\r\b\x1b") {
				t.Fatalf("%d bytes: %q", len(report), report)
			}
		}
	}
	runtime.GC()
	runtime.ReadMemStats(&after)
	if grown := int64(after.HeapAlloc) - int64(before.HeapAlloc); grown > 4<<20 || len(read.tracebacks) > maxTracebacks {
		t.Error(grown, len(read.tracebacks))
	}
}

func TestFirstTracebackIsNotReplacedByThatOfAnotherProcess(t *testing.T) {
	const start = "Traceback (most recent call last):\n  File \"a.py\", line 1, in f\n    f()\n"
	read := tailOf(start+"ValueError: bad batch\n"+start+"RuntimeError: Connection closed by peer\n", 100)

	if _, lines := read.tracebackLines(10, someTime); !strings.HasSuffix(lines, "ValueError: bad batch") {
		t.Error(lines)
	}
}

func TestDecisiveRowIsTheSameInEveryExcerptOfAnySize(t *testing.T) {
	const header, bug = "terminate called after throwing an instance of 'c10::Error'\n", "data.NoSuchKey: a\n"
	const nccl = "DistBackendError: NCCL error in: a.cpp:1\nncclSystemError: failed\nLast error:\n"
	for name, c := range map[string]struct{ output, want string }{
		"an exception with an unusual name": {frames + bug + "closing\n" + torchrunSummary, "data.NoSuchKey: a"},
		"a launcher's prefix":               {prefixed("[1,0]<stderr>:", frames+bug), "data.NoSuchKey: a"},
		"a sibling's row below":             {frames + bug + "Connection closed by peer\n", "data.NoSuchKey: a"},
		"a logged exception above":          {"OSError: retrying\n" + frames + bug, "data.NoSuchKey: a"},
		"a reason on a later row":           {prefixed("[rank1]: ", frames+nccl+"Broken pipe"), "Broken pipe"},
		"an abort with an unknown reason":   {header + "  what():  odd\nException raised from f\n", "what():  odd"},
		"two aborts at once":                {header + header + "  what():  odd\n  what():  other\n", "what():  odd"},
		"no error":                          {"step 7\n", ""},
	} {
		for _, count := range []int{1, 10} {
			read := tailOf(c.output, 100)
			if _, first := read.traceback(count, someTime); first.Decisive != c.want || read.lines(count).Decisive != c.want {
				t.Errorf("%s, in %d lines: %q and %q", name, count, first.Decisive, read.lines(count).Decisive)
			}
		}
	}
}

func TestHeaderOfACrashWithoutAKnownReasonIsDecisiveInTheLastLines(t *testing.T) {
	if found := tailOf("panic: odd\n\ngoroutine 1 [running]:\n", 100).lines(10); found.Decisive != "panic: odd" {
		t.Error(found)
	}
}

func TestAbortIsDecisiveWhenTorchrunEndsHalfAMinuteLater(t *testing.T) {
	read := tailOf("terminate called after throwing an instance of 'c10::Error'\n  what():  odd\n", 100)
	later := someTime.Add(31 * time.Second)
	read.add([]byte(torchrunSummary), later)

	if _, found := read.traceback(10, later); found.Decisive != "what():  odd" {
		t.Error(found)
	}
}

package process

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// recorder is a program with a chain of workers. Each writes its name when it is ready, and for each SIGTERM. On
// SIGUSR2 it writes "NAME:asked", by which time it has handled any SIGTERM that was sent before.
const recorder = `
import os, signal, subprocess, sys
def say(text):
    os.write(os.open(os.environ["OUT"], os.O_WRONLY | os.O_APPEND | os.O_CREAT), f"{text}\n".encode())
name, *workers = sys.argv[1:]
if workers:
    subprocess.Popen([sys.executable, sys.argv[0], *workers])
signals = {signal.SIGTERM, signal.SIGUSR2, signal.SIGHUP}
signal.pthread_sigmask(signal.SIG_BLOCK, signals)
say(f"{name}={os.getpid()}")
while True:
    number = signal.sigwait(signals)
    if number == signal.SIGHUP:
        print("the last line", flush=True)
        sys.exit()
    if number == signal.SIGTERM or signal.sigtimedwait({signal.SIGTERM}, 0):
        say(f"{name}:term")
    if number == signal.SIGUSR2:
        say(f"{name}:asked")
`

// recorders are the running programs of one script, in which $RECORDER starts one.
type recorders struct {
	t     *testing.T
	out   string
	pids  map[string]int
	asked int
}

func startRecorders(t *testing.T, count int, script string) *recorders {
	file := filepath.Join(t.TempDir(), "recorder.py")
	if err := os.WriteFile(file, []byte(recorder), 0o644); err != nil {
		t.Fatal(err)
	}
	_, out := start(t, strings.ReplaceAll(script, "$RECORDER", "python3 "+file))
	r := &recorders{t: t, out: out, pids: map[string]int{}}
	for _, line := range awaitLines(t, out, count) {
		name, pid, _ := strings.Cut(line, "=")
		r.pids[name], _ = strconv.Atoi(pid)
	}
	return r
}

// end makes that program print a line and exit.
func (r *recorders) end(name string) {
	pid := r.pids[name]
	delete(r.pids, name)
	syscall.Kill(pid, syscall.SIGHUP)
	testenv.Eventually(r.t, name+" has ended", func() bool {
		process, found := readProcess(pid)
		return !found || process.ended
	})
}

// expect checks which programs have got SIGTERM so far, once for each signal.
func (r *recorders) expect(want ...string) {
	r.t.Helper()
	for _, pid := range r.pids {
		syscall.Kill(pid, syscall.SIGUSR2)
	}
	r.asked += len(r.pids)
	var text []byte
	testenv.Eventually(r.t, "all programs have answered", func() bool {
		text, _ = os.ReadFile(r.out)
		return strings.Count(string(text), ":asked") == r.asked
	})
	var got []string
	for line := range strings.FieldsSeq(string(text)) {
		if name, is := strings.CutSuffix(line, ":term"); is {
			got = append(got, name)
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		r.t.Errorf("SIGTERM reached %q, want %q", got, want)
	}
}

func TestTerminateSignalsEachProgramOnceAndNoneOfItsWorkers(t *testing.T) {
	for name, script := range map[string]string{
		"started directly":           `exec $RECORDER program loader helper`,
		"behind a shell":             `$RECORDER program loader helper; echo done`,
		"behind a shell that traps":  `trap : TERM; $RECORDER program loader helper; echo done`,
		"behind two shells":          `bash -c 'trap : TERM; $RECORDER program loader helper; echo done'; echo done`,
		"whose parent has gone":      `(setsid $RECORDER program loader helper &); exec sleep 1000`,
		"whose command has finished": `$RECORDER program loader helper &`,
	} {
		t.Run(name, func(t *testing.T) {
			programs := startRecorders(t, 3, script)

			testenv.Eventually(t, "the program has got SIGTERM", func() bool {
				host.Terminate()
				text, _ := os.ReadFile(programs.out)
				return strings.Contains(string(text), "program:term")
			})
			host.Terminate()

			programs.expect("program")
		})
	}
}

func TestTerminateSignalsAWorkerOnceItsProgramHasEnded(t *testing.T) {
	programs := startRecorders(t, 3, `exec $RECORDER program loader helper`)
	host.Terminate()
	programs.expect("program")

	programs.end("program")
	host.Terminate()

	programs.expect("loader", "program")
}

func TestTerminateDoesNotRepeatASIGTERMThatWasForwarded(t *testing.T) {
	programs := startRecorders(t, 1, `exec $RECORDER program`)
	host.Signal(syscall.SIGTERM)
	programs.expect("program")

	host.Terminate()

	programs.expect("program")
}

func TestTerminateAllSignalsTheWorkersToo(t *testing.T) {
	host.TerminateAll = true
	defer func() { host.TerminateAll = false }()
	programs := startRecorders(t, 3, `exec $RECORDER program loader helper`)

	host.Terminate()
	programs.expect("helper", "loader", "program")
	host.Terminate()

	programs.expect("helper", "loader", "program")
}

func TestTerminateSparesTheFilterThatCarriesAProgramsOutput(t *testing.T) {
	log := filepath.Join(t.TempDir(), "log")
	programs := startRecorders(t, 1, `$RECORDER program | tee `+log+` >/dev/null`)
	testenv.Eventually(t, "tee runs", func() bool { _, err := os.Stat(log); return err == nil })

	host.Terminate()
	programs.expect("program")
	host.Terminate()
	programs.end("program")

	if words := awaitLines(t, log, 1); strings.Join(words, " ") != "the last line" {
		t.Error(words)
	}
}

func TestTerminateEndsAFilterWhoseInputStaysOpenWhenNothingElseIsLeft(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	defer writer.Close()
	_, out := start(t, `cat </proc/$PPID/fd/`+strconv.Itoa(int(reader.Fd()))+` >>$OUT; echo done`)
	writer.WriteString("ready\n")
	awaitLines(t, out, 1)

	testenv.Eventually(t, "no process is left", func() bool {
		host.Terminate()
		return host.Running() == 0
	})
}

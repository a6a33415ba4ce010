package process

import (
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"
	"unsafe"
)

const (
	witnessName = "fusebox-keys"
	// witnessDelay is how much later than this process the witness may report a signal that both got.
	witnessDelay = 500 * time.Millisecond
	// witnessStartTimeout limits the wait for the witness to be ready.
	witnessStartTimeout = 10 * time.Second
)

// witness is a second process in this process group. A terminal sends Ctrl-C to the whole group, so the command already
// has that signal, while a SIGINT to this process alone must be forwarded. Go does not report a signal's sender, but
// the witness gets only the first kind.
type witness struct {
	// reports has one byte for each SIGINT or SIGQUIT that the witness got.
	reports *os.File
	// held is the write end of the witness's input. It closes when this process ends, which ends the witness.
	held *os.File
}

func init() {
	if len(os.Args) == 1 && os.Args[0] == witnessName {
		actAsWitness()
	}
}

func actAsWitness() {
	signal.Ignore(syscall.SIGHUP, syscall.SIGTERM)
	keys := make(chan os.Signal, 8)
	signal.Notify(keys, syscall.SIGINT, syscall.SIGQUIT)
	go func() {
		for os.Stdout.WriteString("+"); ; os.Stdout.WriteString("+") {
			<-keys
		}
	}()
	io.Copy(io.Discard, os.Stdin)
	os.Exit(0)
}

// startWitness returns nil if it cannot start one. The command may then get a Ctrl-C twice.
func startWitness() *witness {
	input, held, err := os.Pipe()
	if err != nil {
		return nil
	}
	defer input.Close()
	reports, output, err := os.Pipe()
	if err != nil {
		return nil
	}
	defer output.Close()
	attributes := &syscall.ProcAttr{Files: []uintptr{input.Fd(), output.Fd()}}
	if _, err := syscall.ForkExec("/proc/self/exe", []string{witnessName}, attributes); err != nil {
		return nil
	}
	w := &witness{reports: reports, held: held}
	w.reportsWithin(witnessStartTimeout)
	return w
}

// sawSignal returns whether the signal that this process has just got went to the whole process group.
func (w *witness) sawSignal() bool { return w.reportsWithin(witnessDelay) }

func (w *witness) reportsWithin(limit time.Duration) bool {
	w.reports.SetReadDeadline(time.Now().Add(limit))
	n, _ := w.reports.Read(make([]byte, 1))
	return n == 1
}

func isTerminal(file uintptr) bool {
	var settings syscall.Termios
	_, _, failure := syscall.Syscall(syscall.SYS_IOCTL, file, syscall.TCGETS, uintptr(unsafe.Pointer(&settings)))
	return failure == 0
}

// hasControllingTerminal returns whether a command could open /dev/tty, as ssh does for a password.
func hasControllingTerminal() bool {
	file, err := syscall.Open("/dev/tty", syscall.O_RDONLY|syscall.O_NONBLOCK|syscall.O_CLOEXEC, 0)
	if err == nil {
		syscall.Close(file)
	}
	return err == nil
}

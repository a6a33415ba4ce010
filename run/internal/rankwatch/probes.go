// Package rankwatch tells the agent which of the command's PyTorch processes wait for other ranks, and the
// supervisor which of them have failed. The probe in python/ runs in each of them; this package provides its folder
// and its sockets.
package rankwatch

import (
	"embed"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"sync"
	"time"

	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/pyfolder"
	"fusebox.dev/run/internal/vitals"
)

const (
	maxConnections = 256
	maxReportBytes = 32 << 10
)

//go:embed python/*.py python/fusebox_probe/*.py
var sources embed.FS

// Probes are those of one command, across its runs.
type Probes struct {
	*table
	*Lives
	folder    string
	listeners []net.Listener
	noted     sync.Once
}

// Listen makes the probes' folder, and takes their messages until Close. Without forHangs, a probe only says how its
// rank ends. counts returns whether the failure of the rank with that pid is a failure of the command.
func Listen(forHangs bool, counts func(pid int) bool, log func(string)) (*Probes, error) {
	folder, err := pyfolder.Create("fusebox-probe", sources)
	if err != nil {
		return nil, err
	}
	p := &Probes{table: newTable(process.State, log), Lives: &Lives{folder: folder, counts: counts}, folder: folder}
	err = errors.Join(p.listen("reports", p.read), p.listen("lives", p.follow))
	if err == nil && !forHangs {
		err = os.WriteFile(filepath.Join(folder, "only-lives"), nil, 0o644)
	}
	if err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// Environment returns the given one with the probe.
func (p *Probes) Environment(given []string) []string { return pyfolder.Environment(p.folder, given) }

// Close removes the folder. It may be called twice.
func (p *Probes) Close() {
	for _, listener := range p.listeners {
		listener.Close()
	}
	os.RemoveAll(p.folder)
}

func (p *Probes) listen(name string, read func(id int, conn net.Conn)) error {
	listener, err := net.Listen("unixpacket", filepath.Join(p.folder, name))
	if err == nil {
		p.listeners = append(p.listeners, listener)
		go accept(listener, read)
	}
	return err
}

func accept(listener net.Listener, read func(id int, conn net.Conn)) {
	// After an error, a new probe is refused, and says so.
	defer listener.Close()
	slots := make(chan struct{}, maxConnections)
	for id := 0; ; id++ {
		slots <- struct{}{}
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go func() {
			read(id, conn)
			<-slots
		}()
	}
}

// read returns when the probe or its process has ended.
func (p *Probes) read(id int, conn net.Conn) {
	defer conn.Close()
	defer p.remove(id)
	var ancestors []int
	answered := p.addQuestion(id, conn)
	// A rank that ends does not keep its question waiting.
	defer answered(answer{activity: waits})
	for packet := make([]byte, maxReportBytes); ; {
		var message struct {
			report
			Log, Note, Answer string
			Store             *vitals.Store
		}
		n, err := conn.Read(packet)
		if err != nil || json.Unmarshal(packet[:n], &message) != nil {
			return
		}
		if message.Log != "" {
			p.logOnce(message.Log)
			return
		}
		if message.Store != nil {
			p.addStore(*message.Store)
			return
		}
		if message.Answer != "" {
			answered(answer{message.PID, message.Answer})
			continue
		}
		if message.Note != "" {
			p.noted.Do(func() { p.log(message.Note) })
		}
		if ancestors == nil {
			ancestors = process.Ancestors(message.PID)
		}
		message.ancestors = ancestors
		p.put(id, message.report, time.Now())
	}
}

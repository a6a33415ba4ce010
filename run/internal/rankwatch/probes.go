// Package rankwatch tells the agent which of the command's PyTorch processes wait for other ranks. The probe in
// python/ runs in each of them; this package provides its folder and its socket, and forwards its reports.
package rankwatch

import (
	"embed"
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fusebox.dev/run/internal/agent"
	"fusebox.dev/run/internal/process"
	"fusebox.dev/run/internal/pyfolder"
)

const (
	maxConnections = 256
	maxReportBytes = 8 << 10
)

//go:embed python/*.py python/fusebox_probe/*.py
var sources embed.FS

// Probes are those of one command, across its runs.
type Probes struct {
	*table
	folder   string
	listener net.Listener
}

// Listen makes the probes' folder, and takes their reports until Close.
func Listen(log func(string)) (*Probes, error) {
	folder, err := pyfolder.Create("fusebox-probe", sources)
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("unixpacket", filepath.Join(folder, "reports"))
	if err != nil {
		os.RemoveAll(folder)
		return nil, err
	}
	p := &Probes{table: newTable(process.State, log), folder: folder, listener: listener}
	go p.accept()
	return p, nil
}

// Environment returns the given one with the probe. It switches PyTorch's flight recorder on, unless that has a size.
func (p *Probes) Environment(given []string) []string {
	environment := pyfolder.Environment(p.folder, given)
	if slices.ContainsFunc(given, func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return name == "TORCH_FR_BUFFER_SIZE" || name == "TORCH_NCCL_TRACE_BUFFER_SIZE"
	}) {
		return environment
	}
	return append(environment, "TORCH_FR_BUFFER_SIZE=2000")
}

// Close removes the folder. It may be called twice.
func (p *Probes) Close() {
	p.listener.Close()
	os.RemoveAll(p.folder)
}

func (p *Probes) accept() {
	// After an error, a new probe is refused, and says so.
	defer p.listener.Close()
	slots := make(chan struct{}, maxConnections)
	for id := 0; ; id++ {
		slots <- struct{}{}
		conn, err := p.listener.Accept()
		if err != nil {
			return
		}
		go func() {
			p.read(id, conn)
			<-slots
		}()
	}
}

// read returns when the probe or its process has ended.
func (p *Probes) read(id int, conn net.Conn) {
	defer conn.Close()
	defer p.remove(id)
	for packet := make([]byte, maxReportBytes); ; {
		var report struct {
			agent.Rank
			Log string
		}
		n, err := conn.Read(packet)
		if err != nil || json.Unmarshal(packet[:n], &report) != nil {
			return
		}
		if report.Log != "" {
			p.logOnce(report.Log)
			return
		}
		p.put(id, report.Rank, time.Now())
	}
}

// Command probe is the agent's startup probe: it exits with 0 if /healthz answers 200 on the pod's
// address. Istio redirects an httpGet probe to its proxy, which may start only after the agent.
//
// With --install it is the agent's postStart hook in pods that have no startup probe: it only puts fusebox-run into the
// shared folder.
//
// usage: probe PORT | probe --install FOLDER
package main

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"fusebox.dev/run/internal/install"
)

const (
	timeout = 4 * time.Second
	pause   = 20 * time.Millisecond
)

// connect waits for the agent to listen. The pod's other containers start when the probe passes, and the kubelet would
// ask again only a second later.
func connect(address string, deadline time.Time) (net.Conn, error) {
	dialer := net.Dialer{Deadline: deadline}
	for {
		connection, err := dialer.Dial("tcp", address)
		if !errors.Is(err, syscall.ECONNREFUSED) || time.Until(deadline) < 2*pause {
			return connection, err
		}
		time.Sleep(pause)
	}
}

func check(address string, deadline time.Time) error {
	connection, err := connect(address, deadline)
	if err != nil {
		return err
	}
	defer connection.Close()
	if err := connection.SetDeadline(deadline); err != nil {
		return err
	}
	const request = "GET /healthz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
	if _, err := fmt.Fprintf(connection, request, address); err != nil {
		return err
	}
	status, err := bufio.NewReader(connection).ReadSlice('\n')
	if err == nil && !strings.HasPrefix(string(status), "HTTP/1.1 200 ") {
		return fmt.Errorf("/healthz answered %q", strings.TrimSpace(string(status)))
	}
	return err
}

func main() {
	if len(os.Args) == 3 && os.Args[1] == "--install" {
		if err := install.BeforeAgent(filepath.Join(filepath.Dir(os.Args[0]), install.Program), os.Args[2]); err != nil {
			fmt.Fprintf(os.Stderr, "cannot install fusebox-run, so the pod's containers do not start yet: %v\n", err)
			os.Exit(1)
		}
		return
	}
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: probe PORT | probe --install FOLDER")
		os.Exit(2)
	}
	if err := check(net.JoinHostPort(os.Getenv("FUSEBOX_POD_IP"), os.Args[1]), time.Now().Add(timeout)); err != nil {
		fmt.Fprintf(os.Stderr, "the agent has not started yet: %v\n", err)
		os.Exit(1)
	}
}

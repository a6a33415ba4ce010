// Command probe is the agent's startup probe: it exits with 0 if /healthz answers 200 on the pod's
// address. Istio redirects an httpGet probe to its proxy, which may start only after the agent.
//
// usage: probe PORT
package main

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

const timeout = 4 * time.Second

func check(address string) error {
	deadline := time.Now().Add(timeout)
	connection, err := net.DialTimeout("tcp", address, timeout)
	if err != nil {
		return err
	}
	defer connection.Close()
	if err := connection.SetDeadline(deadline); err != nil {
		return err
	}
	if _, err := fmt.Fprintf(connection, "GET /healthz HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n", address); err != nil {
		return err
	}
	status, err := bufio.NewReader(connection).ReadSlice('\n')
	if err == nil && !strings.HasPrefix(string(status), "HTTP/1.1 200 ") {
		return fmt.Errorf("/healthz answered %q", strings.TrimSpace(string(status)))
	}
	return err
}

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: probe PORT")
		os.Exit(2)
	}
	if err := check(net.JoinHostPort(os.Getenv("FUSEBOX_POD_IP"), os.Args[1])); err != nil {
		fmt.Fprintf(os.Stderr, "the agent has not started yet: %v\n", err)
		os.Exit(1)
	}
}

package process

import (
	"encoding/binary"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The states of a socket in /proc/net/tcp.
const established, listening = "01", "0A"

// socket is a TCP socket. Its addresses have the form host:port.
type socket struct{ local, remote, state string }

// DiesOfSIGTERM returns whether the command's first process neither handles, blocks nor ignores that signal.
func (h *Host) DiesOfSIGTERM() bool {
	first := h.First()
	return first != 0 && !hasSIGTERMIn(first, "SigCgt", "SigBlk", "SigIgn")
}

// HasClients returns whether the command has accepted a TCP connection that is still open, and that comes neither from
// the command itself nor from one of these IP addresses.
func (h *Host) HasClients(peers []string) bool {
	sockets := h.sockets()
	own, listens := map[socket]bool{}, map[string]bool{}
	for _, one := range sockets {
		_, port, _ := net.SplitHostPort(one.local)
		own[one], listens[port] = true, listens[port] || one.state == listening
	}
	return slices.ContainsFunc(sockets, func(one socket) bool {
		_, port, _ := net.SplitHostPort(one.local)
		host, _, _ := net.SplitHostPort(one.remote)
		return one.state == established && listens[port] && !own[socket{one.remote, one.local, established}] &&
			!slices.Contains(peers, host)
	})
}

// sockets returns those that the command's processes hold.
func (h *Host) sockets() (sockets []socket) {
	held := map[string]bool{}
	for _, child := range h.running() {
		files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", child.pid))
		for _, file := range files {
			target, _ := os.Readlink(file)
			held[target] = true
		}
	}
	for _, file := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		table, _ := os.ReadFile(file)
		for line := range strings.Lines(string(table)) {
			if fields := strings.Fields(line); len(fields) > 9 && held["socket:["+fields[9]+"]"] {
				sockets = append(sockets, socket{socketAddress(fields[1]), socketAddress(fields[2]), fields[3]})
			}
		}
	}
	return sockets
}

// socketAddress decodes the host of an address in /proc/net/tcp, which consists of hexadecimal words of 32 bits.
func socketAddress(text string) string {
	words, port, _ := strings.Cut(text, ":")
	var host net.IP
	for word := range slices.Chunk([]byte(words), 8) {
		value, _ := strconv.ParseUint(string(word), 16, 32)
		host = binary.NativeEndian.AppendUint32(host, uint32(value))
	}
	return net.JoinHostPort(host.String(), port)
}

package vitals

import (
	"bytes"
	"encoding/binary"
	"math"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	devicesFile = "/proc/net/dev"
	// The headers of Ethernet, IP and TCP in one packet.
	ipv4HeaderBytes, ipv6HeaderBytes = 66, 86
)

// See sock_diag(7), and struct tcp_info in linux/tcp.h.
const (
	sockDiagByFamily, inetDiagInfo, established = 20, 2, 1
	requestBytes, diagMessageBytes, infoBytes   = 72, 72, 144
	unixRequestBytes, unixMessageBytes          = 40, 16
	unixShowPeer, unixDiagPeer                  = 4, 2
)

// network counts the pod's traffic, because /proc/PID/io misses that of sockets. It leaves out the connections at some
// ports: in a large job, the agents' reports about a hang and the polls of the store would otherwise look like work.
type network struct {
	// connections has the bytes of each of them, by the kernel's cookie. It is nil while they are not followed.
	connections map[uint64]int64
	counted     int64
	// total and readAt are those of the previous reading.
	total  int64
	readAt time.Time
}

func (n *network) bytes(ignoredPorts []int) (counted int64, known bool) {
	total, known := deviceBytes()
	added := total - n.total
	// A list of sockets takes milliseconds, and little traffic is no sign of life anyway.
	if float64(added) > time.Since(n.readAt).Seconds()*byteRate/2 {
		added -= n.follow(ignoredPorts)
		// The list may already have the traffic of those milliseconds, which the next reading must not count.
		total, _ = deviceBytes()
	} else {
		n.connections = nil
	}
	n.counted, n.total, n.readAt = n.counted+max(0, added), total, time.Now()
	return n.counted, known
}

func deviceBytes() (total int64, known bool) {
	devices, err := os.ReadFile(devicesFile)
	for line := range strings.Lines(string(devices)) {
		name, rest, _ := strings.Cut(line, ":")
		if counts := strings.Fields(rest); len(counts) > 8 {
			if total += number(counts[0]); strings.TrimSpace(name) != "lo" {
				total += number(counts[8])
			}
		}
	}
	return total, err == nil
}

// follow returns the bytes at those ports since its previous call.
func (n *network) follow(ports []int) (added int64) {
	current := map[uint64]int64{}
	for _, family := range []byte{syscall.AF_INET, syscall.AF_INET6} {
		visitSockets(family, func(socket []byte) {
			local, remote := binary.BigEndian.Uint16(socket[4:]), binary.BigEndian.Uint16(socket[6:])
			// A connection within the pod has two sockets here.
			within := bytes.Equal(socket[8:24], socket[24:40])
			headerBytes := uint64(ipv4HeaderBytes)
			if family == syscall.AF_INET6 && net.IP(socket[8:24]).To4() == nil {
				headerBytes = ipv6HeaderBytes
			}
			if slices.Contains(ports, int(local)) || !within && slices.Contains(ports, int(remote)) {
				current[binary.NativeEndian.Uint64(socket[44:])] = bytesOnWire(socket[diagMessageBytes:], headerBytes)
			}
		})
	}
	for cookie, count := range current {
		if n.connections != nil {
			added += count - n.connections[cookie]
		}
	}
	n.connections = current
	return added
}

// payloadBytes returns the data that each TCP connection has carried, by its link in /proc/PID/fd. Keep-alives add none.
func payloadBytes(ignoredPorts []int) map[string]int64 {
	found := map[string]int64{}
	for _, family := range []byte{syscall.AF_INET, syscall.AF_INET6} {
		visitSockets(family, func(socket []byte) {
			local, remote := binary.BigEndian.Uint16(socket[4:]), binary.BigEndian.Uint16(socket[6:])
			if !slices.Contains(ignoredPorts, int(local)) && !slices.Contains(ignoredPorts, int(remote)) {
				found[socketLink(binary.NativeEndian.Uint32(socket[68:]))] = bytesOnWire(socket[diagMessageBytes:], 0)
			}
		})
	}
	return found
}

// unixPeer returns the inode of the other end of a Unix socket, or 0.
func unixPeer(inode uint32) (peer uint32) {
	order := binary.NativeEndian
	request := [unixRequestBytes]byte{
		0: unixRequestBytes, 4: sockDiagByFamily, 6: syscall.NLM_F_REQUEST, 16: syscall.AF_UNIX, 28: unixShowPeer,
	}
	order.PutUint32(request[24:], inode)
	// A cookie of all ones matches any socket.
	order.PutUint64(request[32:], math.MaxUint64)
	askSockDiag(request[:], unixMessageBytes+8, func(socket []byte) {
		if attribute := socket[unixMessageBytes:]; order.Uint16(attribute[2:]) == unixDiagPeer {
			peer = order.Uint32(attribute[4:])
		}
	})
	return peer
}

// visitSockets passes the inet_diag_msg of each established TCP socket.
func visitSockets(family byte, visit func([]byte)) {
	request := [requestBytes]byte{
		0: requestBytes, 4: sockDiagByFamily, 6: syscall.NLM_F_REQUEST, 7: syscall.NLM_F_DUMP >> 8,
		16: family, 17: syscall.IPPROTO_TCP, 18: 1 << (inetDiagInfo - 1), 20: 1 << established,
	}
	askSockDiag(request[:], diagMessageBytes, visit)
}

// askSockDiag passes each answer that has at least that size; none where the kernel lacks sock_diag.
func askSockDiag(request []byte, leastBytes int, visit func([]byte)) {
	file, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC|syscall.SOCK_NONBLOCK, syscall.NETLINK_INET_DIAG)
	if err != nil {
		return
	}
	defer syscall.Close(file)
	syscall.Write(file, request)
	for buffer := make([]byte, 8<<10); ; {
		n, _ := syscall.Read(file, buffer)
		if n <= 0 {
			return
		}
		messages, _ := syscall.ParseNetlinkMessage(buffer[:n])
		for _, message := range messages {
			if message.Header.Type != sockDiagByFamily || len(message.Data) < leastBytes {
				return
			}
			visit(message.Data)
		}
	}
}

func bytesOnWire(attributes []byte, headerBytes uint64) int64 {
	for order := binary.NativeEndian; len(attributes) >= 4+infoBytes; {
		length := max(4, int(order.Uint16(attributes)))
		if info := attributes[4:]; order.Uint16(attributes[2:]) == inetDiagInfo && length >= 4+infoBytes {
			packets := uint64(order.Uint32(info[136:])) + uint64(order.Uint32(info[140:]))
			return int64(order.Uint64(info[120:]) + order.Uint64(info[128:]) + packets*headerBytes)
		}
		attributes = attributes[min(len(attributes), (length+3)&^3):]
	}
	return 0
}

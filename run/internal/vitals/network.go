package vitals

import (
	"bytes"
	"encoding/binary"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	devicesFile = "/proc/net/dev"
	// headerBytes is the headers of Ethernet, IPv4 and TCP in one packet.
	headerBytes = 66
)

// See sock_diag(7), and struct tcp_info in linux/tcp.h.
const (
	sockDiagByFamily, inetDiagInfo, established = 20, 2, 1
	requestBytes, diagMessageBytes, infoBytes   = 72, 72, 144
)

// network counts the pod's traffic, because /proc/PID/io misses that of sockets. It subtracts the agents' connections: in
// a large job, the reports about a hang would otherwise look like work.
type network struct {
	// connections has the bytes of each of them, by the kernel's cookie. It is nil while they are not followed.
	connections map[uint64]int64
	agentBytes  int64
	// total and readAt are those of the previous reading.
	total  int64
	readAt time.Time
}

func (n *network) bytes(agentPorts []int) (total int64, known bool) {
	devices, err := os.ReadFile(devicesFile)
	for line := range strings.Lines(string(devices)) {
		name, rest, _ := strings.Cut(line, ":")
		if counts := strings.Fields(rest); len(counts) > 8 {
			if total += number(counts[0]); strings.TrimSpace(name) != "lo" {
				total += number(counts[8])
			}
		}
	}
	// A list of sockets takes milliseconds, and little traffic is no sign of life anyway.
	if float64(total-n.total) > time.Since(n.readAt).Seconds()*byteRate/2 {
		n.followAgents(agentPorts)
	} else {
		n.connections = nil
	}
	n.total, n.readAt = total, time.Now()
	return total - n.agentBytes, err == nil
}

func (n *network) followAgents(agentPorts []int) {
	current := map[uint64]int64{}
	for _, family := range []byte{syscall.AF_INET, syscall.AF_INET6} {
		visitSockets(family, func(socket []byte) {
			local, remote := binary.BigEndian.Uint16(socket[4:]), binary.BigEndian.Uint16(socket[6:])
			// A connection within the pod has two sockets here.
			within := bytes.Equal(socket[8:24], socket[24:40])
			if slices.Contains(agentPorts, int(local)) || !within && slices.Contains(agentPorts, int(remote)) {
				current[binary.NativeEndian.Uint64(socket[44:])] = bytesOnWire(socket[diagMessageBytes:])
			}
		})
	}
	for cookie, count := range current {
		if n.connections != nil {
			n.agentBytes += count - n.connections[cookie]
		}
	}
	n.connections = current
}

// visitSockets passes the inet_diag_msg of each established TCP socket; of none where the kernel lacks sock_diag.
func visitSockets(family byte, visit func([]byte)) {
	file, err := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC|syscall.SOCK_NONBLOCK, syscall.NETLINK_INET_DIAG)
	if err != nil {
		return
	}
	defer syscall.Close(file)
	request := [requestBytes]byte{
		0: requestBytes, 4: sockDiagByFamily, 6: syscall.NLM_F_REQUEST, 7: syscall.NLM_F_DUMP >> 8,
		16: family, 17: syscall.IPPROTO_TCP, 18: 1 << (inetDiagInfo - 1), 20: 1 << established,
	}
	syscall.Write(file, request[:])
	for buffer := make([]byte, 8<<10); ; {
		n, _ := syscall.Read(file, buffer)
		if n <= 0 {
			return
		}
		messages, _ := syscall.ParseNetlinkMessage(buffer[:n])
		for _, message := range messages {
			if message.Header.Type != sockDiagByFamily || len(message.Data) < diagMessageBytes {
				return
			}
			visit(message.Data)
		}
	}
}

func bytesOnWire(attributes []byte) int64 {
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

package main

import "syscall"

// See sock_diag(7), linux/inet_diag.h and struct tcp_info in linux/tcp.h. Both architectures of the images are
// little-endian.
const (
	established = 1
	listening   = 10

	lookup = syscall.NLM_F_REQUEST
	dump   = syscall.NLM_F_REQUEST | syscall.NLM_F_DUMP

	sockDiagByFamily = 20
	inetDiagInfo     = 2
	requestBytes     = 72
	diagMessageBytes = 72
	// tcpInfoBytes reaches to tcpi_data_segs_out, of Linux 4.6.
	tcpInfoBytes = 160
)

// address is an IPv6 address, or an IPv4 address mapped to one.
type address [16]byte

// socketID is struct inet_diag_sockid with its address family.
type socketID struct {
	family byte
	bytes  [48]byte
}

// socket is what the kernel says about one TCP socket.
type socket struct {
	id                               socketID
	state                            byte
	local, remote                    address
	localPort, remotePort            uint16
	cookie                           uint64
	unreadBytes, unsentBytes         uint64
	hasCounters                      bool
	sentAgoMillis, receivedAgoMillis uint64
	sentBytes, receivedBytes         uint64
	segments                         uint64
}

// kernel asks about the sockets of this network namespace.
type kernel struct {
	// file is -1 where there is no sock_diag; every query then fails.
	file   int
	buffer []byte
}

func openKernel() kernel {
	file, _ := syscall.Socket(syscall.AF_NETLINK, syscall.SOCK_DGRAM|syscall.SOCK_CLOEXEC, syscall.NETLINK_INET_DIAG)
	return kernel{file, make([]byte, 32<<10)}
}

// query visits one socket, or all of a family, and returns whether the kernel answered without an error.
func (k kernel) query(id socketID, flags uint16, visit func(socket)) bool {
	const states = 1<<established | 1<<listening
	request := append(k.buffer[:0], requestBytes, 0, 0, 0, sockDiagByFamily, 0, byte(flags), byte(flags>>8),
		0, 0, 0, 0, 0, 0, 0, 0)
	request = append(request, id.family, syscall.IPPROTO_TCP, 1<<(inetDiagInfo-1), 0, states&0xff, states>>8, 0, 0)
	if !transfer(syscall.Write, k.file, append(request, id.bytes[:]...)) {
		return false
	}
	for {
		n, err := syscall.Read(k.file, k.buffer)
		if err == syscall.EINTR {
			continue
		}
		if n <= 0 {
			return false
		}
		for rest := k.buffer[:n]; len(rest) > 0; {
			length, kind := littleEndian(rest[:4]), littleEndian(rest[4:6])
			body := rest[syscall.NLMSG_HDRLEN:length]
			if kind != sockDiagByFamily {
				return kind == syscall.NLMSG_DONE && littleEndian(body[:4]) == 0
			}
			visit(parseSocket(body))
			rest = skipAligned(rest, length)
		}
		if flags == lookup {
			return true
		}
	}
}

// parseSocket reads struct inet_diag_msg and its attributes.
func parseSocket(m []byte) socket {
	c := socket{
		id: socketID{m[0], [48]byte(m[4:])}, state: m[1],
		localPort: bigEndian(m[4:]), remotePort: bigEndian(m[6:]),
		local: parseAddress(m[0], m[8:]), remote: parseAddress(m[0], m[24:]),
		cookie: littleEndian(m[44:52]), unreadBytes: littleEndian(m[56:60]), unsentBytes: littleEndian(m[60:64]),
	}
	for rest := m[diagMessageBytes:]; len(rest) > 0; {
		length := littleEndian(rest[:2])
		if info := rest[4:length]; littleEndian(rest[2:4]) == inetDiagInfo && len(info) >= tcpInfoBytes {
			c.hasCounters = true
			c.sentAgoMillis, c.receivedAgoMillis = littleEndian(info[44:48]), littleEndian(info[52:56])
			c.sentBytes, c.receivedBytes = littleEndian(info[120:128]), littleEndian(info[128:136])
			c.segments = littleEndian(info[152:156]) + littleEndian(info[156:160])
		}
		rest = skipAligned(rest, length)
	}
	return c
}

func parseAddress(family byte, b []byte) address {
	if family == syscall.AF_INET {
		return address{10: 0xff, 0xff, b[0], b[1], b[2], b[3]}
	}
	return address(b)
}

func skipAligned(b []byte, length uint64) []byte { return b[min(len(b), int(length+3)&^3):] }

// littleEndian replaces encoding/binary, whose use of reflection would enlarge the process.
func littleEndian(b []byte) (value uint64) {
	for i, digit := range b {
		value |= uint64(digit) << (8 * i)
	}
	return value
}

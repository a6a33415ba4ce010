// sensor tells the agent when the application's TCP connections to other members last moved data. Java has no netlink
// socket.
// It needs no privilege, allocates nothing once it runs, and ends when its input closes.
//
// Numbers are big-endian. Each request on standard input gets one answer on standard output.
//
//	request:    count u16, then count times: address [16] (IPv4 mapped), agent's port u16.
//	            The first is this member. A count of 0 keeps the previous list.
//	            If 0xffff comes before the count, the answer may end with a client's connection, which has the index 0.
//	answer:     status u16, count u16, then count connections
//	connection: id u64, member's index u16, ms since last sent u32, ms since last received u32,
//	            bytes sent u64, bytes received u64, data segments u32, unread u8, unsent u8,
//	            local port u16, remote port u16
package main

import "syscall"

const withClient = 0xffff

func main() {
	s := newSensor()
	var count [2]byte
	var entry [18]byte
	for transfer(syscall.Read, 0, count[:]) {
		if bigEndian(count[:]) == withClient {
			s.wantsClient = true
			continue
		}
		for index := range bigEndian(count[:]) {
			if !transfer(syscall.Read, 0, entry[:]) {
				return
			}
			s.setMember(index, address(entry[:16]), bigEndian(entry[16:]))
		}
		if !transfer(syscall.Write, 1, s.sample()) {
			return
		}
	}
}

// transfer reads or writes the whole buffer. It returns false once the agent is gone.
func transfer(call func(int, []byte) (int, error), file int, buffer []byte) bool {
	for len(buffer) > 0 {
		n, err := call(file, buffer)
		if err == syscall.EINTR {
			continue
		}
		if n <= 0 {
			return false
		}
		buffer = buffer[n:]
	}
	return true
}

func bigEndian(b []byte) uint16 { return uint16(b[0])<<8 | uint16(b[1]) }

func appendBigEndian(to []byte, value uint64, size int) []byte {
	for shift := 8 * (size - 1); shift >= 0; shift -= 8 {
		to = append(to, byte(value>>shift))
	}
	return to
}

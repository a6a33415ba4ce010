package main

import (
	"encoding/binary"
	"io"
	"net"
	"net/netip"
	"testing"
)

type connection struct {
	ID                       uint64
	Member                   uint16
	SentAgo, ReceivedAgo     uint32
	SentBytes, ReceivedBytes uint64
	Segments                 uint32
	Unread, Unsent           bool
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// talk sends 1000 bytes from a client to a server, which leaves one of them unread.
func talk(t *testing.T, from, to string) (client, server net.Conn) {
	listener := must(net.Listen("tcp", net.JoinHostPort(to, "0")))
	defer listener.Close()
	client = must((&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}).Dial("tcp", listener.Addr().String()))
	server = must(listener.Accept())
	t.Cleanup(func() { client.Close(); server.Close() })
	must(client.Write(make([]byte, 1000)))
	must(io.ReadFull(server, make([]byte, 999)))
	return client, server
}

func watching(own string, ownPort uint16, peer string, peerPort uint16) *sensor {
	s := newSensor()
	s.setMember(0, netip.MustParseAddr(own).As16(), ownPort)
	s.setMember(7, netip.MustParseAddr(peer).As16(), peerPort)
	return s
}

func read(t *testing.T, s *sensor) []connection {
	answer := s.sample()
	found := make([]connection, bigEndian(answer[2:]))
	if size := must(binary.Decode(answer[4:], binary.BigEndian, found)); answer[1] != readable || size != len(answer)-4 {
		t.Fatalf("answer %v", answer)
	}
	return found
}

func port(of net.Conn) uint16 { return uint16(of.LocalAddr().(*net.TCPAddr).Port) }

func TestAConnectionIsFollowedUntilItCloses(t *testing.T) {
	_, server := talk(t, "127.81.0.2", "127.81.0.1")
	s := watching("127.81.0.1", 1, "127.81.0.2", 1)

	first := read(t, s)
	if len(first) != 1 || first[0].Member != 7 || first[0].ReceivedBytes != 1000 || first[0].SentBytes != 0 || first[0].Segments != 1 || !first[0].Unread {
		t.Fatalf("%+v", first)
	}
	must(server.Read(make([]byte, 1)))
	// The kernel's clock must tick between receiving and sending.
	for read(t, s)[0].ReceivedAgo == 0 {
	}
	must(server.Write([]byte{1}))
	if now := read(t, s)[0]; now.ID != first[0].ID || now.Unread || now.SentAgo >= now.ReceivedAgo {
		t.Errorf("%+v", now)
	}
	if allocations := testing.AllocsPerRun(1, func() {
		for range samplesPerSearch {
			s.sample()
		}
	}); allocations > 0 {
		t.Errorf("%v allocations", allocations)
	}
	server.Close()
	if left := read(t, s); len(left) > 0 {
		t.Errorf("%+v", left)
	}
}

func TestAgentsAndStrangersAreLeftOut(t *testing.T) {
	client, server := talk(t, "127.82.0.2", "127.82.0.1")
	for name, s := range map[string]*sensor{
		"own agent":     watching("127.82.0.1", port(server), "127.82.0.2", 1),
		"peer's agent":  watching("127.82.0.1", 1, "127.82.0.2", port(client)),
		"no member":     watching("127.82.0.1", 1, "127.82.0.3", 1),
		"other address": watching("127.82.0.3", 1, "127.82.0.2", 1),
	} {
		if found := read(t, s); len(found) > 0 {
			t.Errorf("%s: %+v", name, found)
		}
	}
}

func TestIPv6IsRead(t *testing.T) {
	probe, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		t.Skip("this machine has no IPv6")
	}
	probe.Close()
	talk(t, "::1", "::1")
	for _, found := range read(t, watching("::1", 1, "::1", 1)) {
		if found.ReceivedBytes == 1000 && found.Unread {
			return
		}
	}
	t.Error("the connection is missing")
}

func TestAnObstacleReplacesTheConnections(t *testing.T) {
	for status, arrange := range map[byte]func(*testing.T, *sensor){
		unavailable: func(_ *testing.T, s *sensor) { s.kernel.file = -1 },
		serviceMesh: func(t *testing.T, _ *sensor) {
			proxy := must(net.Listen("tcp", "127.83.0.1:15006"))
			t.Cleanup(func() { proxy.Close() })
		},
		tooMany: func(t *testing.T, _ *sensor) {
			for range maxSockets / 2 {
				talk(t, "127.83.0.2", "127.83.0.1")
			}
		},
	} {
		t.Run(string('0'+status), func(t *testing.T) {
			talk(t, "127.83.0.2", "127.83.0.1")
			s := watching("127.83.0.1", 1, "127.83.0.2", 1)
			arrange(t, s)
			if answer := s.sample(); string(answer) != string([]byte{0, status, 0, 0}) {
				t.Errorf("%v", answer[:4])
			}
		})
	}
}

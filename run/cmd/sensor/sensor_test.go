package main

import (
	"encoding/binary"
	"io"
	"math"
	"net"
	"net/netip"
	"os"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

type connection struct {
	ID                       uint64
	Member                   uint16
	SentAgo, ReceivedAgo     uint32
	SentBytes, ReceivedBytes uint64
	Segments                 uint32
	Unread, Unsent           bool
	LocalPort, RemotePort    uint16
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// loopback returns one of three addresses that only this process uses. A pid has at most 22 bits.
func loopback(host int) string {
	n := os.Getpid()<<2 | host
	return netip.AddrFrom4([4]byte{127, byte(n >> 16), byte(n >> 8), byte(n)}).String()
}

// talk sends 1000 bytes from a client to a server, which leaves one of them unread.
func talk(t *testing.T, from, to string) (client, server net.Conn) {
	listener := must(net.Listen("tcp", net.JoinHostPort(to, "0")))
	defer listener.Close()
	client = must((&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}).Dial("tcp", listener.Addr().String()))
	listener.(*net.TCPListener).SetDeadline(time.Now().Add(testenv.Timeout))
	server = must(listener.Accept())
	server.SetDeadline(time.Now().Add(testenv.Timeout))
	t.Cleanup(func() { client.Close(); server.Close() })
	must(client.Write(make([]byte, 1000)))
	must(io.ReadFull(server, make([]byte, 999)))
	return client, server
}

func watching(own string, ownPort uint16, peer string, peerPort uint16) *sensor {
	s := newSensor()
	// Other programs on this machine may listen on a proxy port, or hold many sockets.
	s.proxyPorts, s.socketLimit = [2]uint16{}, math.MaxInt
	s.setMember(0, netip.MustParseAddr(own).As16(), ownPort)
	s.setMember(7, netip.MustParseAddr(peer).As16(), peerPort)
	return s
}

func read(t *testing.T, s *sensor) []connection {
	answer := s.sample()
	found := make([]connection, bigEndian(answer[2:]))
	if size := must(binary.Decode(answer[4:], binary.BigEndian, found)); answer[1] != readable ||
		size != len(answer)-4 {
		t.Fatalf("answer %v", answer)
	}
	return found
}

func port(of net.Conn) uint16 { return uint16(of.LocalAddr().(*net.TCPAddr).Port) }

func TestSensorReportsTheCountersOfAConnectionToAMemberUntilItCloses(t *testing.T) {
	_, server := talk(t, loopback(2), loopback(1))
	s := watching(loopback(1), 1, loopback(2), 1)

	first := read(t, s)
	if len(first) != 1 || first[0].Member != 7 || first[0].ReceivedBytes != 1000 || first[0].SentBytes != 0 ||
		first[0].Segments != 1 || !first[0].Unread || first[0].LocalPort != port(server) {
		t.Fatalf("%+v", first)
	}
	must(server.Read(make([]byte, 1)))
	// The kernel's clock must tick between receiving and sending.
	testenv.Eventually(t, "the clock has ticked", func() bool { return read(t, s)[0].ReceivedAgo > 0 })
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

func TestSensorReportsAClientOnlyOnRequestAndOnlyIfItIsNoMember(t *testing.T) {
	listener := must(net.Listen("tcp", net.JoinHostPort(loopback(1), "0")))
	defer listener.Close()
	client := must((&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(loopback(3))}}).Dial("tcp", listener.Addr().String()))
	defer client.Close()
	must(client.Write([]byte("GET")))
	withClient := func(s *sensor) []connection {
		s.wantsClient = true
		return read(t, s)
	}
	s := watching(loopback(1), 1, loopback(2), 1)
	testenv.Eventually(t, "the request is old enough", func() bool { return len(withClient(s)) > 0 })
	if found := withClient(s)[0]; found.Member != 0 || found.RemotePort != port(client) || found.ReceivedAgo < requestAgeMillis {
		t.Errorf("%+v", found)
	}
	if len(read(t, s)) > 0 || len(withClient(watching(loopback(1), 1, loopback(3), 1))) > 0 {
		t.Error("a client was reported without a request, or a member as a client")
	}
}

func TestSensorIgnoresConnectionsOfAgentsAndOfNonMembers(t *testing.T) {
	client, server := talk(t, loopback(2), loopback(1))
	for name, s := range map[string]*sensor{
		"own agent":     watching(loopback(1), port(server), loopback(2), 1),
		"peer's agent":  watching(loopback(1), 1, loopback(2), port(client)),
		"no member":     watching(loopback(1), 1, loopback(3), 1),
		"other address": watching(loopback(3), 1, loopback(2), 1),
	} {
		if found := read(t, s); len(found) > 0 {
			t.Errorf("%s: %+v", name, found)
		}
	}
}

func TestSensorReportsAConnectionOverIPv6(t *testing.T) {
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

func TestSensorAnswersWithAnErrorStatusAndNoConnections(t *testing.T) {
	for name, c := range map[string]struct {
		status  byte
		arrange func(*testing.T, *sensor)
	}{
		"unavailable when the kernel has no sock_diag": {unavailable,
			func(_ *testing.T, s *sensor) { s.kernel.file = -1 }},
		"serviceMesh when a proxy port is listening": {serviceMesh, func(t *testing.T, s *sensor) {
			proxy := must(net.Listen("tcp", "127.0.0.1:0"))
			t.Cleanup(func() { proxy.Close() })
			s.proxyPorts[0] = uint16(proxy.Addr().(*net.TCPAddr).Port)
		}},
		"tooMany when the sockets exceed the limit": {tooMany, func(t *testing.T, s *sensor) {
			s.socketLimit = 20
			for range s.socketLimit / 2 {
				talk(t, loopback(2), loopback(1))
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			talk(t, loopback(2), loopback(1))
			s := watching(loopback(1), 1, loopback(2), 1)
			c.arrange(t, s)
			if answer := s.sample(); string(answer) != string([]byte{0, c.status, 0, 0}) {
				t.Errorf("%v", answer[:4])
			}
		})
	}
}

func TestSensorByDefaultLooksForIstioAndLinkerdAndStopsAt2000Sockets(t *testing.T) {
	if s := newSensor(); s.proxyPorts != [2]uint16{15006, 4143} || s.socketLimit != 2000 {
		t.Error(s.proxyPorts, s.socketLimit)
	}
}

package main

import "syscall"

// The status of an answer.
const (
	readable = iota
	unavailable
	serviceMesh
	tooMany
)

const (
	// A search walks the whole node's table of connections. Between searches, known connections are looked up directly.
	samplesPerSearch = 5
	// samplesPerRecheck is the interval while there is an obstacle, or once two searches have found as many
	// connections.
	samplesPerRecheck = 30
	maxSockets        = 2000
	// minBytes leaves out connections that were only opened, such as most of gloo's full mesh.
	minBytes = 256
	// requestAgeMillis leaves out requests that the server may not have begun yet.
	requestAgeMillis = 500
	// The inbound ports of the proxies of Istio and Kuma, and of Linkerd.
	istioPort   = 15006
	linkerdPort = 4143
)

type member struct{ index, agentPort uint16 }

// sensor selects the application's connections to other members.
type sensor struct {
	kernel      kernel
	own         address
	ownPort     uint16
	members     map[address]member
	known       []socketID
	status      byte
	untilSearch int
	answer      []byte
	// wantsClient applies to one answer, because it costs a search.
	wantsClient bool
	listeners   map[uint16]bool
	// proxyPorts and socketLimit are fields because a search sees all sockets of the machine that runs the tests.
	proxyPorts  [2]uint16
	socketLimit int
}

func newSensor() *sensor {
	return &sensor{
		kernel: openKernel(), members: map[address]member{}, listeners: map[uint16]bool{},
		proxyPorts: [2]uint16{istioPort, linkerdPort}, socketLimit: maxSockets,
	}
}

// setMember adds a member. Index 0 is this member, and begins a new list.
func (s *sensor) setMember(index uint16, at address, agentPort uint16) {
	if index == 0 {
		clear(s.members)
		s.own, s.ownPort, s.untilSearch = at, agentPort, 0
	} else {
		s.members[at] = member{index, agentPort}
	}
}

// sample returns the next answer, which is valid until the next call.
func (s *sensor) sample() []byte {
	if s.untilSearch == 0 {
		before := len(s.known)
		s.untilSearch = samplesPerSearch
		if s.status = s.search(); s.status != readable {
			s.known, s.untilSearch = s.known[:0], samplesPerRecheck
		} else if before > 0 && before == len(s.known) {
			s.untilSearch = samplesPerRecheck
		}
	}
	s.untilSearch--
	s.answer = append(s.answer[:0], 0, s.status, 0, 0)
	count := uint64(0)
	for _, id := range s.known {
		// The lookup of a closed connection fails.
		s.kernel.query(id, lookup, func(c socket) {
			if c.state == established {
				s.appendConnection(c)
				count++
			}
		})
	}
	if int(count) < len(s.known) {
		s.untilSearch = min(s.untilSearch, samplesPerSearch)
	}
	if s.wantsClient && s.status == readable {
		if client, found := s.latestClient(); found {
			s.appendConnection(client)
			count++
		}
	}
	s.wantsClient = false
	appendBigEndian(s.answer[:2], count, 2)
	return s.answer
}

// latestClient returns the accepted connection from outside the group on which data came last. The kernel lists
// listening sockets first.
func (s *sensor) latestClient() (latest socket, found bool) {
	clear(s.listeners)
	visit := func(c socket) {
		_, isMember := s.members[c.remote]
		switch {
		case c.state == listening:
			s.listeners[c.localPort] = true
		case isMember || c.remote == s.own || c.local != s.own || c.localPort == s.ownPort || !s.listeners[c.localPort]:
		case c.receivedBytes > 0 && c.receivedAgoMillis >= requestAgeMillis &&
			(!found || c.receivedAgoMillis < latest.receivedAgoMillis):
			latest, found = c, true
		}
	}
	s.kernel.query(socketID{family: syscall.AF_INET}, dump, visit)
	s.kernel.query(socketID{family: syscall.AF_INET6}, dump, visit)
	return latest, found
}

func (s *sensor) search() (status byte) {
	s.known = s.known[:0]
	sockets := 0
	visit := func(c socket) {
		peer, isMember := s.members[c.remote]
		switch sockets++; {
		case c.state == listening:
			if c.localPort == s.proxyPorts[0] || c.localPort == s.proxyPorts[1] {
				status = serviceMesh
			}
		case sockets > s.socketLimit:
			status = tooMany
		case !c.hasCounters:
			status = unavailable
		case isMember && c.local == s.own && c.localPort != s.ownPort && c.remotePort != peer.agentPort &&
			c.sentBytes+c.receivedBytes >= minBytes:
			s.known = append(s.known, c.id)
		}
	}
	if !s.kernel.query(socketID{family: syscall.AF_INET}, dump, visit) {
		return unavailable
	}
	// IPv6 sockets also carry IPv4. A kernel without IPv6 has none.
	s.kernel.query(socketID{family: syscall.AF_INET6}, dump, visit)
	return status
}

func (s *sensor) appendConnection(c socket) {
	a := appendBigEndian(s.answer, c.cookie, 8)
	a = appendBigEndian(a, uint64(s.members[c.remote].index), 2)
	a = appendBigEndian(a, c.sentAgoMillis, 4)
	a = appendBigEndian(a, c.receivedAgoMillis, 4)
	a = appendBigEndian(a, c.sentBytes, 8)
	a = appendBigEndian(a, c.receivedBytes, 8)
	a = appendBigEndian(a, c.segments, 4)
	a = append(a, byte(min(c.unreadBytes, 1)), byte(min(c.unsentBytes, 1)))
	a = appendBigEndian(a, uint64(c.localPort), 2)
	s.answer = appendBigEndian(a, uint64(c.remotePort), 2)
}

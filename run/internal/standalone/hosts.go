// Package standalone runs a job outside Kubernetes. Each host starts an agent that reads a roster file, and the first
// host stands in for the operator: it decides when an epoch begins, and with whom. Failures are still detected by the
// agents.
package standalone

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"time"

	"fusebox.dev/run/internal/options"
	"fusebox.dev/run/internal/ranks"
)

const lookupTimeout = 10 * time.Second

// hosts are the job's hosts, resolved. Each is known by its index in the list.
type hosts struct {
	names     []string
	addresses []netip.Addr
	self      int
	port      uint16
}

func resolve(ctx context.Context, settings options.Members) (h hosts, err error) {
	h = hosts{names: settings.Hosts, port: uint16(settings.Port)}
	for _, name := range h.names {
		address, err := lookUp(ctx, name)
		if err != nil {
			return h, err
		}
		if same := slices.Index(h.addresses, address); same >= 0 {
			return h, fmt.Errorf("--members: %s and %s are both %s: give each member its own address, "+
				"on one machine 127.0.0.1,127.0.0.2", h.names[same], name, address)
		}
		h.addresses = append(h.addresses, address)
		if address.IsLoopback() != h.addresses[0].IsLoopback() {
			return h, fmt.Errorf("--members: %s is %s and %s is %s, "+
				"but other machines cannot reach a loopback address: list addresses, or correct /etc/hosts",
				h.names[0], h.addresses[0], name, address)
		}
	}
	h.self, err = h.findSelf(settings.Self)
	return h, err
}

// lookUp returns the lowest address, so that all hosts choose the same; IPv4 comes first.
func lookUp(ctx context.Context, name string) (netip.Addr, error) {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", name)
	if err != nil {
		return netip.Addr{}, lookupError(name, err)
	}
	for i := range found {
		found[i] = found[i].Unmap()
	}
	return slices.MinFunc(found, netip.Addr.Compare), nil
}

func lookupError(name string, cause error) error {
	if info, err := os.Stat(name); err == nil && !info.IsDir() {
		return fmt.Errorf("--members: %s is a file and not a host: write ./%s to read it as a hostfile", name, name)
	}
	return fmt.Errorf("--members: %q has no address (%v): correct the name, or list the host's address", name, cause)
}

func (h hosts) findSelf(named string) (int, error) {
	var local []int
	for i, address := range h.addresses {
		if (named == "" || named == h.names[i]) && isLocal(address) {
			local = append(local, i)
		}
	}
	switch {
	case len(local) == 1:
		return local[0], nil
	case len(local) > 1:
		return 0, fmt.Errorf("--members: %s are all this machine: say which one this is with --self", h.list(local))
	case named != "":
		return 0, fmt.Errorf("--self %s is not an address of this machine", named)
	}
	return 0, fmt.Errorf("--members: none of %s is an address of this machine", ranks.AbbreviateNames(h.names))
}

func isLocal(address netip.Addr) bool {
	socket, err := net.ListenUDP("udp", net.UDPAddrFromAddrPort(netip.AddrPortFrom(address, 0)))
	if err == nil {
		socket.Close()
	}
	return err == nil
}

// serverAddress is where the first host listens for the others.
func (h hosts) serverAddress() string {
	return netip.AddrPortFrom(h.addresses[0], h.port+1).String()
}

// list names these hosts for a message.
func (h hosts) list(indexes []int) string {
	var names []string
	for _, i := range indexes {
		names = append(names, h.names[i])
	}
	return ranks.AbbreviateNames(names)
}

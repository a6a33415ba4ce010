package main

import (
	"encoding/hex"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

func TestMembersFindsAnUnpackedAgentInAFolderWithASpace(t *testing.T) {
	home := filepath.Join(t.TempDir(), "My Tools", "fusebox-agent")
	if err := os.CopyFS(home, os.DirFS(agentHome(t))); err != nil {
		t.Fatal(err)
	}
	for name, variable := range map[string]string{
		"when FUSEBOX_AGENT names its folder":  "FUSEBOX_AGENT=" + home,
		"when FUSEBOX_AGENT names its program": "FUSEBOX_AGENT=" + home + "/bin/fusebox-agent",
		"when its bin folder is on the PATH":   "PATH=" + home + "/bin:" + os.Getenv("PATH"),
	} {
		t.Run(name, func(t *testing.T) {
			port := fmt.Sprint(testenv.ReservePorts(t, 2))
			r := prepare(t, "", "--members", "127.0.0.1", "--members-port", port, "sh", "-c", "echo $FUSEBOX_MEMBERS")
			r.Env = append(r.Env, variable)

			if code := r.start(t).exitCode(t); code != 0 || r.out.String() != "127.0.0.1\n" {
				t.Errorf("exit code %d, output %q", code, r.out.String())
			}
		})
	}
}

func TestMembersListensOnlyOnItsTwoPortsAndOnLoopback(t *testing.T) {
	j := startHosts(t, 2)

	var onHosts []string
	localAPIs := 0
	for _, address := range listeningAddresses(t, processesIn(j.folder)) {
		if address.Addr().String() == "127.0.0.1" {
			localAPIs++
		} else {
			onHosts = append(onHosts, address.String())
		}
	}

	want := []string{
		fmt.Sprint(j.names[0], ":", j.port), fmt.Sprint(j.names[0], ":", j.port+1), fmt.Sprint(j.names[1], ":", j.port),
	}
	slices.Sort(want)
	slices.Sort(onHosts)
	if !slices.Equal(onHosts, want) || localAPIs != 2 {
		t.Errorf("got %q and %d ports on 127.0.0.1, want %q and 2", onHosts, localAPIs, want)
	}
}

// listeningAddresses returns the TCP addresses on which the processes listen. See proc_net_tcp(5).
func listeningAddresses(t *testing.T, processes []string) (addresses []netip.AddrPort) {
	const localAddress, state, inode, listening = 1, 3, 9, "0A"
	open := map[string]bool{}
	for _, process := range processes {
		descriptors, _ := filepath.Glob(process + "/fd/*")
		for _, descriptor := range descriptors {
			target, _ := os.Readlink(descriptor)
			open[target] = true
		}
	}
	for _, table := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		text, _ := os.ReadFile(table)
		for line := range strings.Lines(string(text)) {
			fields := strings.Fields(line)
			// The kernel may list a socket twice while others open and close.
			if socket := "socket:[" + fields[inode] + "]"; fields[state] == listening && open[socket] {
				delete(open, socket)
				addresses = append(addresses, parseProcAddress(t, fields[localAddress]))
			}
		}
	}
	return addresses
}

// parseProcAddress reads an address such as 0100007F:1F0A, whose host consists of little-endian 32-bit words.
func parseProcAddress(t *testing.T, text string) netip.AddrPort {
	hostText, portText, _ := strings.Cut(text, ":")
	bytes, _ := hex.DecodeString(hostText)
	for word := range slices.Chunk(bytes, 4) {
		slices.Reverse(word)
	}
	host, ok := netip.AddrFromSlice(bytes)
	port, err := strconv.ParseUint(portText, 16, 16)
	if !ok || err != nil {
		t.Fatalf("%q is not an address", text)
	}
	return netip.AddrPortFrom(host.Unmap(), uint16(port))
}

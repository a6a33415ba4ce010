package main

import (
	"net/netip"
	"slices"
	"strings"
	"syscall"
)

// healthPort is the agent's default, which the chart's probes use.
const healthPort = 7118

// agentInput returns the file that becomes the agent's standard input. In a pod, that is its health port, which so stays
// open between two agents. The kubelet's readiness probe then waits for the next agent. A refusal would take the pod
// out of its Service at once. If the port cannot be opened, the agent tries that itself, and reports the reason.
func agentInput(arguments []string, podIP string, port int) uintptr {
	address, err := netip.ParseAddr(podIP)
	if err != nil || slices.ContainsFunc(arguments, choosesPort) {
		return uintptr(syscall.Stdin)
	}
	family, at := syscall.AF_INET6, syscall.Sockaddr(&syscall.SockaddrInet6{Port: port, Addr: address.As16()})
	if address.Is4() {
		family, at = syscall.AF_INET, &syscall.SockaddrInet4{Port: port, Addr: address.As4()}
	}
	socket, err := syscall.Socket(family, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return uintptr(syscall.Stdin)
	}
	if syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1) != nil ||
		syscall.Bind(socket, at) != nil || syscall.Listen(socket, syscall.SOMAXCONN) != nil {
		syscall.Close(socket)
		return uintptr(syscall.Stdin)
	}
	return uintptr(socket)
}

// choosesPort returns whether the argument makes the agent listen somewhere else.
func choosesPort(argument string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(argument, "-"), "=")
	return name == "health-port" || name == "roster"
}

package main

import (
	"net"
	"os"
	"syscall"
	"testing"
)

func TestHealthPortKeepsAConnectionUntilAnAgentAcceptsIt(t *testing.T) {
	input := agentInput([]string{"--operator=fusebox:7443"}, "127.0.0.1", 0)
	if input == uintptr(syscall.Stdin) {
		t.Fatal("the port was not opened")
	}
	file := os.NewFile(input, "health port")
	defer file.Close()
	agent, err := net.FileListener(file)
	if err != nil {
		t.Fatal(err)
	}
	address := agent.Addr().(*net.TCPAddr)
	agent.Close()
	probe, err := net.DialTCP("tcp", nil, address)
	if err != nil {
		t.Fatalf("the port refuses between two agents: %v", err)
	}
	probe.Close()
	if agentInput(nil, "127.0.0.1", address.Port) != uintptr(syscall.Stdin) {
		t.Error("a port that is in use was opened again")
	}
}

func TestAgentOutsideAPodOrWithAnotherPortKeepsItsInput(t *testing.T) {
	for _, c := range []struct{ argument, podIP string }{
		{"--operator=fusebox:7443", ""},
		{"--health-port=7119", "127.0.0.1"},
		{"--health-port", "127.0.0.1"},
		{"--roster", "127.0.0.1"},
	} {
		if agentInput([]string{c.argument}, c.podIP, 0) != uintptr(syscall.Stdin) {
			t.Errorf("%v: a port was opened", c)
		}
	}
}

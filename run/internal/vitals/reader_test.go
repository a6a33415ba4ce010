package vitals

import (
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"testing"
)

func TestChildTakesItsRoleFromItsRank(t *testing.T) {
	child, self := exec.Command("sleep", "1000"), os.Getpid()
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	defer child.Wait()
	defer child.Process.Kill()
	reader := Reader{Processes: func() []int { return []int{self, child.Process.Pid} }, AgentPorts: func() []int { return nil }}
	if reader.Read(map[int]Rank{-1: {}}, nil, false).Missing == "" {
		t.Error("a rank outside the command's processes is not missed")
	}
	for role, wanted := range map[Role]Role{Worker: Helper, Waiter: Waiter} {
		got := reader.Read(map[int]Rank{self: {Role: role}}, nil, true)
		rank := got.Processes[self]
		hasScheduling := rank.Threads[self].Ran > 0 && rank.Threads[self].State != 0
		if got.Missing != "" || got.Processes[child.Process.Pid].Role != wanted || rank.Bytes == 0 || hasScheduling != (role == Worker) {
			t.Errorf("%+v", got)
		}
	}
}

func TestTrafficAtAnAgentsPortIsSubtractedOnce(t *testing.T) {
	const size = 1 << 20
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	sender, _ := net.Dial("tcp", listener.Addr().String())
	defer sender.Close()
	receiver, _ := listener.Accept()
	defer receiver.Close()
	var plain, withAgent network
	ports := []int{listener.Addr().(*net.TCPAddr).Port}
	withAgent.follow(ports)
	before, _ := plain.bytes(nil)
	go sender.Write(make([]byte, size))
	io.CopyN(io.Discard, receiver, size)
	after, _ := plain.bytes(nil)
	ignored := withAgent.follow(ports) + withAgent.follow(ports)
	if after-before < size || ignored < size || ignored > size*1.25 {
		t.Errorf("%d bytes in all, and %d of the agent", after-before, ignored)
	}
}

func TestThreadThatServesAStoreIsLeftOut(t *testing.T) {
	const size = 1 << 20
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	self, thread := os.Getpid(), syscall.Gettid()
	reader := Reader{Processes: func() []int { return []int{self} }, AgentPorts: func() []int { return nil }}
	stores := []Store{{Port: 1, PID: self, Threads: []int{thread}}}
	before := reader.Read(nil, stores, false).Processes[self]
	if err := os.WriteFile(os.DevNull, make([]byte, size), 0); err != nil {
		t.Fatal(err)
	}
	after := reader.Read(nil, stores, false).Processes[self]
	if _, isListed := after.Threads[thread]; isListed || after.Bytes-before.Bytes > size/2 {
		t.Errorf("%+v, then %+v", before, after)
	}
}

package vitals

import (
	"io"
	"net"
	"os"
	"os/exec"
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
	if reader.Read(map[int]Rank{-1: {}}, false).Missing == "" {
		t.Error("a rank outside the command's processes is not missed")
	}
	for role, wanted := range map[Role]Role{Worker: Helper, Waiter: Waiter} {
		got := reader.Read(map[int]Rank{self: {Role: role}}, true)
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
	withAgent.followAgents(ports)
	before, _ := plain.bytes(nil)
	go sender.Write(make([]byte, size))
	io.CopyN(io.Discard, receiver, size)
	after, _ := plain.bytes(nil)
	for range 2 {
		withAgent.followAgents(ports)
	}
	if after-before < size || withAgent.agentBytes < size || withAgent.agentBytes > size*1.25 {
		t.Errorf("%d bytes in all, and %d of the agent", after-before, withAgent.agentBytes)
	}
}

package supervise

import (
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"fusebox.dev/run/internal/testenv"
)

func reservedAddress(t *testing.T) string {
	return fmt.Sprint("127.0.0.1:", testenv.ReservePorts(t, 1))
}

func observe(t *testing.T, address string) net.Conn {
	t.Helper()
	conn, err := net.DialTimeout("tcp", address, testenv.Timeout)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(testenv.Timeout))
	return conn
}

func TestClosingTheSupervisorPortEndsAllConnectionsAndRefusesNewOnes(t *testing.T) {
	address := reservedAddress(t)
	closePort := holdSupervisorPort(address, func(line string) { t.Error(line) })
	var observers []net.Conn
	for range maxObservers + 2 {
		observers = append(observers, observe(t, address))
	}

	closePort()

	for _, conn := range observers {
		if sent, err := io.ReadAll(conn); len(sent) > 0 || (err != nil && err.(net.Error).Timeout()) {
			t.Fatalf("%q, %v", sent, err)
		}
	}
	if _, err := net.Dial("tcp", address); err == nil {
		t.Error("the port is still open")
	}
}

func TestSupervisorPortStaysOpenUntilTheLastSupervisorOfThePodClosesIt(t *testing.T) {
	address, log := reservedAddress(t), func(line string) { t.Error(line) }
	closeFirst := holdSupervisorPort(address, log)
	defer holdSupervisorPort(address, log)()

	closeFirst()

	observe(t, address)
}

func TestSupervisorPortThatAnotherProgramHoldsCostsOneLogLine(t *testing.T) {
	other, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	var log []string

	holdSupervisorPort(other.Addr().String(), func(line string) { log = append(log, line) })()

	if len(log) != 1 || !strings.Contains(log[0], "cannot open the supervisor port") {
		t.Errorf("%q", log)
	}
}

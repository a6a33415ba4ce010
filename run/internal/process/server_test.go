package process

import (
	"net"
	"testing"

	"fusebox.dev/run/internal/testenv"
)

// server has a connection to itself. It writes its port, and then a line for its one client.
const server = `python3 -uc '
import signal, socket
listener = socket.create_server(("127.0.0.1", 0))
own = socket.create_connection(listener.getsockname()), listener.accept()
print(listener.getsockname()[1])
client = listener.accept()
print("accepted")
signal.pause()
' >"$OUT"; true`

func TestOnlyAnOpenConnectionFromOutsideTheGroupIsAClient(t *testing.T) {
	_, out := start(t, server)
	port := awaitLines(t, out, 1)[0]
	if host.HasClients(nil) {
		t.Error("the server's connection to itself counts")
	}
	client, err := net.Dial("tcp", "127.0.0.1:"+port)
	if err != nil {
		t.Fatal(err)
	}
	awaitLines(t, out, 2)
	if !host.HasClients([]string{"127.0.0.2"}) || host.HasClients([]string{"127.0.0.1"}) {
		t.Error("a connection must count unless it comes from a peer")
	}
	client.Close()
	testenv.Eventually(t, "the client has gone", func() bool { return !host.HasClients(nil) })
}

func TestShellDiesOfSIGTERMUnlessItHasATrap(t *testing.T) {
	for prefix, dies := range map[string]bool{"true; ": true, "trap exit TERM; ": false} {
		t.Run(prefix, func(t *testing.T) {
			_, out := start(t, prefix+server)
			awaitLines(t, out, 1)
			// A shell blocks all signals for a moment while it starts a child.
			testenv.Eventually(t, "the shell's handling shows", func() bool { return host.DiesOfSIGTERM() == dies })
		})
	}
}

package main

import "testing"

// A stand-in for PyTorch whose rendezvous fails unless the port is open. The port opens at the second attempt to
// connect.
func TestWarmSuccessorDelaysPyTorchRendezvousUntilRank0Listens(t *testing.T) {
	j := startWarm(t, warmSetup{
		library: "import torch.distributed.rendezvous\n",
		later: `import socket, torch.distributed.rendezvous as rendezvous
    server, attempts = socket.socket(), []
    server.bind(("127.0.0.1", 0))
    def listen_later(event, _):
        if event == "socket.connect":
            attempts.append(event)
            if len(attempts) == 2:
                server.listen()
    sys.addaudithook(listen_later)
    print("store of rank", rendezvous._create_c10d_store(*server.getsockname(), 1, 3), file=sys.stderr, flush=True)`,
		files: map[string]string{
			"site-packages/torch/__init__.py":             "",
			"site-packages/torch/distributed/__init__.py": "",
			"site-packages/torch/distributed/rendezvous.py": `import socket
def _create_c10d_store(host, port, rank, size):
    socket.create_connection((host, port)).close()
    return rank
`,
		},
	})
	j.restart("warm")
	j.awaitLog(1, "store of rank 1")
}

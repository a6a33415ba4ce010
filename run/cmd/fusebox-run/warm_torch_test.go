package main

import (
	"fmt"
	"testing"
)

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

// torchrun stands in for PyTorch's launcher. Its store fails unless the port is open, and the port opens at the second
// attempt to connect. It reports at its exit whether Python will pass over its objects.
const torchrun = `import gc, os, socket, subprocess, sys
from torch.distributed.elastic.rendezvous import static_tcp_rendezvous as static, c10d_rendezvous_backend as c10d

class Last:
    def __del__(self, write=os.write, frozen=gc.get_freeze_count):
        write(2, b"torchrun ends, frozen: %r\n" % (frozen() > 0))

def meet(create):
    server, attempts = socket.socket(), []
    server.bind(("127.0.0.1", 0))
    def listen_later(event, _):
        if event == "socket.connect" and len(attempts) < 2:
            attempts.append(event)
            if len(attempts) == 2:
                server.listen()
    sys.addaudithook(listen_later)
    create(*server.getsockname())

def main():
    sys.last = Last()
    if os.environ["FUSEBOX_EPOCH"] != "4":
        meet(lambda host, port: static.TCPStore(host, port, 2, False, 60, multi_tenant=True))
        meet(lambda host, port: c10d.TCPStore(host, port, is_master=False, multi_tenant=True))
    workers = [subprocess.Popen([sys.executable, "job.py"], env=os.environ | {"LOCAL_RANK": str(rank)})
               for rank in range(8)]
    import signal
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    os.write(2, b"torchrun watches\n")
    try:
        signal.pause()
    finally:
        for worker in workers:
            worker.terminate()
        for worker in workers:
            worker.wait()
`

const store = `import socket
def TCPStore(host, port, *_, **__):
    socket.create_connection((host, port)).close()
`

func TestAnnotationRestartsTorchrunAndEightRanksWarm(t *testing.T) {
	for name, words := range map[string][]string{
		"directly":              {"python3", "torchrun"},
		"behind a start script": {"sh", "-c", "set -e; python3 torchrun; echo finished"},
	} {
		t.Run(name, func(t *testing.T) {
			const distributed = "site-packages/torch/distributed/"
			j := startWarm(t, warmSetup{
				words: words, byAnnotation: true,
				options: []string{"--torchrun", "--watch-ranks", "--grace=30s", "--wait-for-all"},
				files: map[string]string{
					"torchrun":                        "import sys\nfrom torch.distributed.run import main\nsys.exit(main())",
					"site-packages/torch/__init__.py": "",
					distributed + "run.py":            torchrun,
					distributed + "elastic/rendezvous/static_tcp_rendezvous.py":   store,
					distributed + "elastic/rendezvous/c10d_rendezvous_backend.py": store,
				},
			})
			for burns := 1; burns <= 2; burns++ {
				j.awaitLog(burns, "torchrun watches")
				j.awaitLog(9*burns, "is ready, with")
				j.fake.Burn("Unreachable")
				j.awaitLog(burns, "torchrun ends, frozen: True")
				j.awaitLog(burns, "torchrun starts in its successor")
				j.awaitLog(8, fmt.Sprintf("job %d warm", 4+burns))
			}
		})
	}
}

"""The job under fusebox-run --members, with one loopback address in place of each pod."""

import contextlib
import http.client
import os
import signal
import socket
import subprocess
import tempfile
from pathlib import Path

from running_job import GRACE, WAIT_SECONDS, RunningJob, processes_where, variables


def free_ports(addresses):
    """A port that is free on these addresses, as is the next one, and a third port."""
    while True:
        with contextlib.ExitStack() as held, contextlib.suppress(OSError, OverflowError):
            first, third = (held.enter_context(socket.create_server((addresses[0], 0))) for _ in range(2))
            port = first.getsockname()[1]
            for address in [(addresses[0], port + 1), *((other, port) for other in addresses[1:])]:
                held.enter_context(socket.create_server(address))
            return port, third.getsockname()[1]


class LoopbackJob(RunningJob):
    def __init__(self, folder, fusebox_run, agent_home, torch_environment):
        super().__init__(folder)
        self._fusebox_run = fusebox_run
        self._temporary = tempfile.TemporaryDirectory(ignore_cleanup_errors=True)
        self._environment = os.environ | {
            "FUSEBOX_AGENT": str(agent_home),
            "PATH": f"{torch_environment}/bin{os.pathsep}{os.environ['PATH']}",
            "TMPDIR": self._temporary.name,
        }
        self._supervisors = []

    def start(self, command, ranks_per_pod, hosts, options=()):
        self.ranks_per_pod = ranks_per_pod
        addresses = [f"127.0.0.{number + 1}" for number in range(hosts)]
        members_port, master_port = free_ports(addresses)
        options = [*options, "--torchrun", "--wait-for-all", f"--grace={GRACE}", "--restarts=1000"]
        options += [f"--members={','.join(addresses)}", f"--members-port={members_port}"]
        options += [f"--master-port={master_port}"]
        for number, address in enumerate(addresses):
            self.pods.append(f"host-{number}")
            with open(self.folder / f"host-{number}.log", "wb") as output:
                supervisor = subprocess.Popen(
                    [self._fusebox_run, *options, f"--self={address}", "--", *command],
                    env=self._environment | variables(self.pods[-1], self.folder, "lo"),
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=output,
                    start_new_session=True,
                )
            self._supervisors.append(supervisor)

    def output(self, pod):
        return (self.folder / f"{pod}.log").read_text(errors="replace")

    def training_epoch(self):
        codes = [supervisor.poll() for supervisor in self._supervisors]
        assert set(codes) == {None}, f"a fusebox-run has ended; the exit codes are {codes}; see {self.folder}"
        return super().training_epoch()

    def has_succeeded(self):
        codes = [supervisor.poll() for supervisor in self._supervisors]
        assert not any(codes), f"a fusebox-run has failed; the exit codes are {codes}; see {self.folder}"
        return None not in codes

    def burn(self, pod, epoch):
        """Burns the fuse through that host's agent."""
        entries = Path(f"/proc/{self.pid(pod, epoch)}/environ").read_text(errors="replace").split("\0")
        endpoint = next(entry for entry in entries if entry.startswith("FUSEBOX_ENDPOINT="))
        connection = http.client.HTTPConnection(endpoint.partition("//")[2], timeout=WAIT_SECONDS)
        with contextlib.closing(connection):
            connection.request("POST", "/v1/groups/job/signal", headers={"Fusebox-Client": "test"})
            response = connection.getresponse()
            assert response.status < 300, response.read()

    def close(self):
        """Kills all processes of this job. They are in several sessions, but all have its temporary folder."""
        entry = f"TMPDIR={self._temporary.name}".encode()

        def is_gone():
            left = processes_where(lambda folder: entry in (folder / "environ").read_bytes().split(b"\0"))
            for pid in left:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            return not left

        self.until("the job's processes to end", is_gone)
        for supervisor in self._supervisors:
            supervisor.wait(WAIT_SECONDS)
        self._temporary.cleanup()

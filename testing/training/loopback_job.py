"""The job under fusebox-run --members, with one loopback address in place of each pod."""

import os
import re

from driver.agents import Agent
from driver.host import free_port, proc
from driver.host_pods import ONE_THREAD
from running_job import GRACE, RunningJob


class LoopbackJob(RunningJob):
    def __init__(self, local, fusebox_run, agent_home, torch_environment, scratch):
        super().__init__(local)
        self._fusebox_run, self._supervisors = fusebox_run, {}
        self._variables = {"FUSEBOX_AGENT": agent_home, "PATH": f"{torch_environment}/bin:{os.environ['PATH']}"}
        self._variables |= ONE_THREAD | {"TMPDIR": scratch, "JOB_FOLDER": self.folder, "GLOO_SOCKET_IFNAME": "lo"}

    def start(self, command, ranks_per_pod, hosts, options=()):
        addresses = {f"host-{number}": f"127.0.0.{number + 1}" for number in range(hosts)}
        self.ranks_per_pod, self.pods = ranks_per_pod, list(addresses)
        options = [*options, "--torchrun", f"--grace={GRACE}", "--restarts=1000"]
        options += [f"--members={','.join(addresses.values())}", f"--members-port={free_port()}"]
        options += [f"--master-port={free_port()}"]
        for pod, address in addresses.items():
            words = [self._fusebox_run, *options, f"--self={address}", "--", *command]
            self._supervisors[pod] = self.driver.spawn(words, pod, JOB_POD=pod, **self._variables)

    def output(self, pod):
        return self._supervisors[pod].output()

    def has_succeeded(self):
        return all(supervisor.popen.poll() == 0 for supervisor in self._supervisors.values())

    def burn(self, pod, epoch):
        """Burns the fuse through that host's agent."""
        endpoint = re.search(r"FUSEBOX_ENDPOINT=([^\0]+)", proc(self.pid(pod, epoch), "environ"))[1]
        Agent(self.driver, endpoint).burn("job")

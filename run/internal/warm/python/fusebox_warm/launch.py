"""What a process has inherited from its launcher. A successor replaces only a process that inherits the same."""

from __future__ import annotations

import _imp
import os
import stat
import sys

from . import resources
from .supervisor import Run

# Tell the workers of one launcher apart.
_LOCAL_RANKS = ("LOCAL_RANK", "OMPI_COMM_WORLD_LOCAL_RANK", "MPI_LOCALRANKID", "SLURM_LOCALID")
_RANKS = ("RANK", "OMPI_COMM_WORLD_RANK", "PMI_RANK", "SLURM_PROCID")
# fusebox-run and the launchers set these anew in each epoch. Native code does not read them while it loads.
_LAUNCHER_NAMES = ("RANK", "NODE_RANK", "WORLD_SIZE", "MASTER_ADDR", "MASTER_PORT")
_LAUNCHER_PREFIXES = (
    *("FUSEBOX_", "PET_", "TORCHELASTIC_", "GROUP_", "ROLE_", "CROSS_"),
    *("OMPI_", "PMI_", "PMIX_", "PRTE_", "SLURM_"),
)
# Fields of /proc/self/status.
_STATUS = {
    "the CPU affinity": ("Cpus_allowed_list",),
    "the umask": ("Umask",),
    "the set of ignored or blocked signals": ("SigIgn", "SigBlk"),
    "the user or its privileges": ("Uid", "Gid", "Groups", "CapEff", "CapBnd", "NoNewPrivs", "Seccomp"),
}


class Launch:
    """This process, before its program begins."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self.pid, self._parent = os.getpid(), os.getppid()
        self.words = resources.read("/proc/self/cmdline").split("\0")[:-1]
        self.streams = sorted(resources.open_files())
        self.environment = dict(os.environ)
        # By the name that a message uses.
        self.conditions = _process_conditions(self.words, self.streams) | {
            name: value for name, value in self.environment.items() if not _is_from_launcher(name)
        }
        self._program = _digest([sys.executable, self.words, *map(self.environment.get, _LOCAL_RANKS)])
        self._details = [_digest(sorted(self.conditions.items())), _digest([*map(self.environment.get, _RANKS)])]

    def address(self, folder: str) -> str:
        """Returns where this process's successor listens."""
        return f"{folder}/" + ".".join([self._program, *self._details, self.run.number, str(self.pid)])

    def successors(self, folder: str) -> list[str]:
        """Returns the addresses of this program's successors from earlier runs, the most similar first."""
        names = [name.split(".") for name in os.listdir(folder) if name.startswith(f"{self._program}.")]
        earlier = [parts for parts in names if parts[3] != self.run.number]
        earlier.sort(key=lambda parts: [theirs != own for theirs, own in zip(parts[1:], self._details)])
        return [f"{folder}/" + ".".join(parts) for parts in earlier]

    def is_worker(self) -> bool:
        """Returns whether the parent is a launcher, which has given this process a rank."""
        entries = resources.read(f"/proc/{self._parent}/environ").split("\0")
        parent = dict(entry.partition("=")[::2] for entry in entries)
        return any(_is_from_launcher(name) and name not in parent for name in self.environment) or any(
            self.environment.get(name) != parent.get(name) for name in _LOCAL_RANKS
        )


def _process_conditions(words: list[str], streams: list[int]) -> dict[str, str]:
    status = dict(line.partition(":")[::2] for line in resources.read("/proc/self/status").splitlines())
    namespaces = [f"/proc/self/ns/{name}" for name in ("mnt", "net", "ipc", "uts", "pid", "user")]
    conditions = {
        "the command line": (sys.executable, words),
        "the working directory": (os.getcwd(), os.stat(".").st_ino),
        # Python has chosen the buffering of its streams by their kind.
        "the set of open files": [(each, stat.S_IFMT(os.fstat(each).st_mode), os.isatty(each)) for each in streams],
        "a resource limit": resources.read("/proc/self/limits"),
        "the priority": (os.getpriority(os.PRIO_PROCESS, 0), resources.read(resources.OOM_SCORE)),
        "the NUMA policy": (status.get("Mems_allowed_list"), resources.read("/proc/self/numa_maps", 80).split()[1:2]),
        "the cgroup": resources.read("/proc/self/cgroup"),
        "a namespace": [os.readlink(link) for link in namespaces if os.path.lexists(link)],
        **{name: [status.get(field) for field in fields] for name, fields in _STATUS.items()},
    }
    return {name: ascii(value) for name, value in conditions.items()}


def _is_from_launcher(name: str) -> bool:
    return name in _LAUNCHER_NAMES or name.startswith(_LAUNCHER_PREFIXES)


def _digest(value: object) -> str:
    """Returns a hash that is equal in all processes. Importing hashlib would slow down every start."""
    return _imp.source_hash(0, ascii(value).encode())[:3].hex()

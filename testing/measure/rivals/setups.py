"""The tools and their settings: one setup for each row of the comparison."""

from dataclasses import dataclass, field
from pathlib import Path

PROGRAMS = Path(__file__).resolve().parent / "programs"
RANKS = 3
FAULTS = {"kill": "killed process", "cut": "lost host", "freeze": "frozen host", "hang": "hang"}
# The longest wait for training to go on.
LIMIT_SECONDS = 180
_LONG_WAIT_SECONDS = 20


@dataclass(frozen=True)
class Setup:
    name: str
    tool: str
    settings: str
    program: str
    # The faults to measure, each with the time for which the tool is expected to wait. Only the planning uses it.
    idle_seconds: dict[str, float]
    # A rival's shell command on each host.
    words: list[str] = field(default_factory=list)
    # Fusebox's label fusebox.dev/group, and the spec of the FailureGroupProfile unless that is built in.
    profile: str = ""
    profile_spec: dict[str, object] = field(default_factory=dict)
    # The annotation fusebox.dev/run-options.
    run_options: str = ""
    # With fewer than RANKS, the job goes on without a lost host.
    min_members: int = RANKS

    @property
    def title(self) -> str:
        return f"{self.tool}, {self.settings}"

    def runs_alone(self, fault: str) -> bool:
        """Whether the time depends on free processors, and not mainly on a timeout."""
        return self.idle_seconds.get(fault, LIMIT_SECONDS) < _LONG_WAIT_SECONDS


def _idle(cut: float = 0, freeze: float = 0, hang: float = 0) -> dict[str, float]:
    return {"kill": 0, "cut": cut, "freeze": freeze, "hang": hang}


def _elastic(launcher: str, hosts: int, options: str = "", rendezvous: str = "") -> list[str]:
    return [
        f"GROUP_RANK={index} {launcher} --nnodes={hosts - 1}:{hosts} --max-restarts=9 --rdzv-backend=c10d"
        f" --rdzv-endpoint=h1:29400 --rdzv-id=job --local-addr=$JOB_HOST"
        f' --rdzv-conf=is_host={int(index == 0)}{rendezvous} {options} "$JOB_PROGRAM"'
        for index in range(hosts)
    ]


def _torchft(variables: str = "", lighthouse: str = "") -> list[str]:
    replica = (
        f"TORCHFT_LIGHTHOUSE=http://h1:29510 {variables} {_TORCHRUN} --master-addr=$JOB_HOST --master-port=29500"
        f' --max-restarts=9 {_FORK if variables else ""} "$JOB_PROGRAM"'
    )
    server = f'python3 "${{JOB_PROGRAM%/*}}/lighthouse.py" --min_replicas 2 {lighthouse}'
    return [f'{server} >"$JOB_FOLDER/lighthouse.log" 2>&1 & {replica}', replica, replica]


_TORCHRUN = "python3 -m torch.distributed.run"
# In a shared store, restarted ranks read the addresses of the last attempt, and fail again.
_ELASTIC_TORCHRUN = f"TORCH_DISABLE_SHARE_RDZV_TCP_STORE=1 {_TORCHRUN}"
_NVRX = "python3 -m nvidia_resiliency_ext.fault_tolerance.launcher"
# A worker that is forked from its launcher need not import PyTorch again. NVRx's launcher would signal itself.
_FORK = "--start-method=fork --run-path"
# PyTorch's own log format imports its compiler at a launcher's first error, which takes seconds.
_PLAIN_LOG = "TORCH_LOGS_FORMAT='%(asctime)s %(message)s'"
# With keep_alive_max_attempt below its default of 3, the rendezvous drops healthy hosts.
_TUNED_TORCHRUN = _elastic(
    f"{_PLAIN_LOG} {_ELASTIC_TORCHRUN}",
    RANKS,
    _FORK,
    ",last_call_timeout=1,keep_alive_interval=1",
)
# NVRx does not shrink a job, so it gets a spare host.
_TUNED_NVRX = _elastic(
    f"{_PLAIN_LOG} {_NVRX}",
    RANKS + 1,
    "--ft-rank-section-timeouts=step:1,save:22 --ft-rank-out-of-section-timeout=1"
    " --ft-workload-check-interval=0.1 --monitor-interval=0.1 --workers-stop-timeout=0"
    " --ft-gpu-memory-reclaim-timeout=0 --ft-enable-nic-healthcheck=false",
    ",last_call_timeout=0",
)
_TUNED_TORCHFT = _torchft(
    f"TORCHFT_TIMEOUT_SEC=1 {_PLAIN_LOG}", "--join_timeout_ms 300 --heartbeat_timeout_ms 1000 --quorum_tick_ms 20"
)
# The two timeouts are just below the defaults of a FailureGroup, which would count as unset.
_TUNED_PROFILE: dict[str, object] = {
    "extends": "training",
    "detection": {
        "suspicionTimeoutMilliseconds": 249,
        "unresponsiveTimeoutMilliseconds": 1999,
        "hang": {"burnWhenLifelessAfterSeconds": 2},
    },
}
_ONLY_KILL = _idle(LIMIT_SECONDS, LIMIT_SECONDS, LIMIT_SECONDS)

SETUPS = [
    Setup("fusebox", "Fusebox", "training", "plain.py", _ONLY_KILL, profile="training"),
    Setup(
        "fusebox-tuned",
        "Fusebox",
        "tuned",
        "plain.py",
        _idle(3, 3, 3),
        profile="tuned",
        profile_spec=_TUNED_PROFILE,
        run_options="--warm --grace=1s",
        min_members=2,
    ),
    Setup("torchrun", "torchrun", "defaults", "plain.py", _ONLY_KILL, _elastic(_ELASTIC_TORCHRUN, RANKS)),
    Setup("torchrun-long", "torchrun", "timeout 22 s", "one_timeout.py", _idle(22, 22, 22), _TUNED_TORCHRUN),
    Setup("torchrun-tuned", "torchrun", "tuned", "two_timeouts.py", _idle(1, 1, 1), _TUNED_TORCHRUN),
    Setup("nvrx", "NVRx", "defaults", "plain.py", _ONLY_KILL, _elastic(_NVRX, RANKS + 1)),
    Setup("nvrx-tuned", "NVRx", "tuned", "with_sections.py", _idle(1, 1, 1), _TUNED_NVRX),
    Setup("torchft", "torchft", "defaults", "with_torchft.py", _idle(60, 60, LIMIT_SECONDS), _torchft()),
    Setup("torchft-tuned", "torchft", "tuned", "with_torchft.py", _idle(1, 1, 1), _TUNED_TORCHFT),
]

"""Which suites each tier has, and which of them run side by side. testing/README.md describes the tiers."""

import os
from dataclasses import dataclass

from runner import Runner, Suite


@dataclass(frozen=True)
class Stage:
    """Its lanes run side by side, and a lane names suites that run in turn.

    Only one lane can have the machine's cluster. In the others, a suite needs a cluster apart.
    """

    lanes: list[str]
    # Whether a failure ends the run after this stage.
    is_gate: bool = False
    # With a number, no more suites run at a time than the machine has such shares, but always one.
    cores_per_suite: int | None = None


QUICK = [
    Stage(["build-java", "probe"], is_gate=True),
    # The first lane computes, the third mostly waits, and the second takes the processor time that they leave.
    Stage(
        ["modules simulator", "simulated-cluster traces", "fusebox-run python-client java-client plugin"],
        is_gate=True,
    ),
]
REST = [
    # Chromium aborts its requests when a network address comes or goes, so it runs before any cluster starts.
    Stage(["build-extras build-last-release", "browser build-kubernetes"], is_gate=True),
    # The suites on the two clusters mostly wait, and watch no pod with tight timeouts. `clients` uses Chromium too, so
    # it comes long after the machine's cluster has started.
    Stage(["operator installed", "upgrade", "kubectl extras control-plane clients"]),
    # Any work of normal priority would starve the agents of the first lane, so the second takes only idle time.
    Stage(["six-agents unattended end-to-end workloads", "java-lint lint sources images"]),
]
RELEASE = [
    # A build beside the tests would starve their agents, and one of the cluster holds the lock that each fault needs.
    Stage(["build-images build-releases downloads", "build-controllers"], is_gate=True),
    # The first lane computes, and the second mostly waits. A third lane would starve their API servers and agents on
    # two slow cores. Chromium aborts its requests when the machine's cluster starts, so both are in the second lane.
    Stage(
        [
            "long-controllers long-training long-loopback long-modules long-fusebox-run long-cgroup-v2",
            "long-installed long-clients long-browser long-upgrade long-end-to-end"
            " long-oldest-kubernetes embedded-cluster long-embedded-cluster",
        ]
    ),
    # Eleven nodes with their jobs, and workloads with short timeouts, starve on two cores beside any busy suite.
    # long-quickstart builds everything from nothing, which would starve the operator of another suite.
    Stage(["long-unattended", "long-upgrade-alone long-servers long-quickstart", "long-seeds"], cores_per_suite=2),
]


def names(stages: list[Stage]) -> list[str]:
    return [name for stage in stages for lane in stage.lanes for name in lane.split()]


def usable_cores() -> int:
    """On Linux, taskset and a container's cpuset can allow fewer than the machine has."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def run(runner: Runner, stages: list[Stage], chosen: dict[str, Suite], cores: int) -> None:
    for stage in stages:
        lanes = ([chosen[name] for name in lane.split() if name in chosen] for lane in stage.lanes)
        runner.run(*lanes, at_once=max(1, cores // stage.cores_per_suite) if stage.cores_per_suite else None)
        if stage.is_gate and runner.total.failed:
            later = [name for name in chosen if name not in runner.outcomes]
            runner.total.skipped += [f"suite {name}: an earlier suite has failed" for name in later]
            return

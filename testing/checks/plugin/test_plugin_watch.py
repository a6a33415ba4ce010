"""kubectl fusebox status --watch. The deadline of pytest ends a wait for a line that never comes."""

import fcntl
import json
import os
import struct
import subprocess
import termios
from contextlib import contextmanager

import pytest

pytestmark = pytest.mark.timeout(300, func_only=True)


@contextmanager
def watching(program, *words, stdout=subprocess.PIPE):
    command, environment = [program.plugin, "status", "--watch", *words], program.environment() | {"TERM": "xterm"}
    with subprocess.Popen(command, env=environment, stdout=stdout, stderr=subprocess.PIPE, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()
        assert process.wait() == 0


def next_fuses(process):
    return {group["name"]: group.get("fuse") for group in json.loads(process.stdout.readline())["groups"]}


def set_status(program, name, **status):
    program.groups()[name]["status"] = status
    program.changed("failuregroups", program.groups()[name])


def test_watch_prints_one_line_of_json_for_each_change_in_its_namespace(program):
    with watching(program, "-n", "a", "-o", "json") as process:
        assert next_fuses(process) == {"first": None, "second": None}
        set_status(program, "b/third", fuse="Burnt")
        set_status(program, "a/second", notShown=1)
        set_status(program, "a/first", fuse="Burnt")
        assert next_fuses(process) == {"first": "Burnt", "second": None}
        program.delete("failuregroups", program.groups()["a/first"])
        assert next_fuses(process) == {"second": None}
        program.add("failuregroups", "a/new")
        assert list(next_fuses(process)) == ["new", "second"]


def test_watch_says_that_the_connection_is_lost_and_catches_up_afterwards(program):
    with watching(program, "a/first") as process:
        assert any("first" in line for line in process.stdout)
        program.stop()
        assert "the list is out of date" in process.stderr.readline()
        program.delete("failuregroups", program.groups()["a/first"])
        program.start()
        assert "up to date again" in process.stderr.readline()
        assert "There is no FailureGroup first in namespace a.\n" in process.stdout


def test_watch_redraws_a_terminal_within_its_width_and_with_only_its_own_escapes(program):
    screen, device = os.openpty()
    fcntl.ioctl(device, termios.TIOCSWINSZ, struct.pack("4H", 60, 100, 0, 0))
    with open(screen, encoding="utf-8") as lines, watching(program, stdout=device):
        os.close(device)
        assert next(lines).startswith("\33[H\33[J")
        message = "\33[31mword " * 256 + "end"
        set_status(program, "a/first", problems=[{"severity": "Error", "reason": "Burnt", "message": message}])
        while not (line := next(lines).removeprefix("\33[H\33[J").rstrip()).endswith("end"):
            assert "\33" not in line
            assert len(line) <= 100


def test_watch_of_a_job_follows_all_its_groups_and_no_other(program):
    program.add("failuregroups", "a/other")
    for name in ("a/first", "a/second"):
        owner = "leaderworkerset.x-k8s.io/v1 LeaderWorkerSet serve uid"
        program.groups()[name]["metadata"]["annotations"] = {"fusebox.dev/owner": owner}
    with watching(program, "lws/serve", "-n", "a", "-o", "json") as process:
        assert next_fuses(process) == {"first": None, "second": None}
        set_status(program, "a/other", fuse="Burnt")
        set_status(program, "a/second", fuse="Burnt")
        assert next_fuses(process) == {"first": None, "second": "Burnt"}


@pytest.mark.parametrize("replicas", [["first"], ["first", "second"]], ids=["one group", "two groups"])
def test_watch_of_a_job_shows_the_group_of_a_new_replica_but_not_that_of_an_ended_run(program, replicas):
    owned = {"fusebox.dev/owner": "leaderworkerset.x-k8s.io/v1 LeaderWorkerSet serve uid"}
    for name in replicas:
        program.groups()[f"a/{name}"]["metadata"]["annotations"] = owned
    old = program.add("failuregroups", "a/old")
    old["metadata"]["annotations"] = owned | {"fusebox.dev/ended": "2026-01-01T00:00:00Z"}
    with watching(program, "lws/serve", "-n", "a", "-o", "json") as process:
        assert list(next_fuses(process)) == replicas
        added = program.add("failuregroups", "a/third")
        added["metadata"]["annotations"] = owned
        program.changed("failuregroups", added)
        assert list(next_fuses(process)) == [*replicas, "third"]


def test_watch_of_all_namespaces_prints_a_line_when_a_node_gets_or_loses_a_record(program):
    node = program.add("nodes", "gpu-7")
    with watching(program, "-o", "json") as process:
        assert not json.loads(process.stdout.readline()).get("nodes")
        for annotations, names in (({"fusebox.dev/record": "[]"}, ["gpu-7"]), ({}, [])):
            node["metadata"]["annotations"] = annotations
            program.changed("nodes", node)
            assert [each["name"] for each in json.loads(process.stdout.readline())["nodes"]] == names

"""`up` and `down`: repeated, killed half way, and beside things that belong to others."""

import json
import os
import signal
import subprocess
from pathlib import Path

import pytest
from driver import ROOT, until
from driver.waiting import WAIT_SECONDS
from embedded import network, processes
from embedded.layout import BRIDGE, BRIDGE_HARDWARE_ADDRESS, RECORD, STATE
from host_snapshot import Snapshot

pytestmark = pytest.mark.when_changed("testing/cluster/embedded", "testing/cluster/build")

STAGES_OF_UP = {
    "state folder made": STATE.exists,
    "bridge made": Path("/sys/class/net", BRIDGE).exists,
    "node network made": network.node_namespaces,
    "containerd started": lambda: processes.find("containerd"),
    "kubelet started": lambda: processes.find("kubelet"),
}


def run(*words):
    return subprocess.run(words, check=True, capture_output=True, text=True, timeout=WAIT_SECONDS).stdout


def kill_up_at(stage):
    """Kills `up` alone, so that the programs which it started live on."""
    with subprocess.Popen([ROOT / "fusebox", "cluster", "up", "--nodes", "2"], stdout=subprocess.DEVNULL) as up:
        try:
            until(stage, STAGES_OF_UP[stage], poll_seconds=0.005)
        finally:
            up.kill()


def assert_down_restores(counting, before):
    counting.control("down")
    assert Snapshot.take().added_since(before) == {}


def assert_refused_in_one_line(done, word):
    assert done.returncode != 0 and len(done.stderr.splitlines()) == 1 and word in done.stderr, done


@pytest.mark.long
def test_down_leaves_no_link_namespace_cgroup_process_or_folder_of_the_cluster(no_cluster):
    before = Snapshot.take()
    no_cluster.up()
    no_cluster.pods()
    assert_down_restores(no_cluster, before)
    after = Snapshot.take()
    assert not [name for name in after.links if name.startswith("fb")]
    assert not [name for name in after.namespaces if "fusebox" in name]
    assert not (after.cgroups or after.processes or after.folders), after


def test_commands_say_that_the_cluster_is_down_and_how_to_start_it(no_cluster):
    assert no_cluster.control("down") == "the cluster is down\n"
    assert no_cluster.attempt("status").returncode == 1
    for words in (["env"], ["fault", "cut", "node/node1"], ["api", "stop"]):
        done = no_cluster.attempt(*words)
        assert done.returncode != 0 and "./fusebox cluster up" in done.stderr, done


@pytest.mark.long
def test_up_starts_a_healthy_cluster_with_the_requested_nodes(no_cluster):
    no_cluster.control("up", "--nodes", "3")
    facts = json.loads(no_cluster.control("status", "--json"))
    assert facts["healthy"] and [node["name"] for node in facts["nodes"]] == ["node1", "node2", "node3"]


@pytest.mark.long
def test_up_changes_nothing_when_the_cluster_is_already_up(no_cluster):
    no_cluster.up()
    before = Snapshot.take()
    assert "already up" in no_cluster.control("up", "--nodes", "3")
    assert Snapshot.take().added_since(before) == {}


@pytest.mark.long
def test_up_with_another_node_count_is_refused_and_names_the_commands_to_use(running):
    done = running.attempt("up", "--nodes", "2")
    assert_refused_in_one_line(done, "./fusebox cluster down && ./fusebox cluster up --nodes 2")
    running.control("status")


@pytest.mark.long
def test_cluster_env_puts_a_working_kubectl_and_helm_on_the_path(running):
    script = 'eval "$("$0" cluster env)"; kubectl get nodes --output=name; helm version --short'
    lines = run("sh", "-c", script, ROOT / "fusebox").splitlines()
    assert lines[:3] == ["node/node1", "node/node2", "node/node3"] and lines[3].startswith("v4."), lines


@pytest.mark.long
def test_up_and_down_refuse_another_state_folder_while_a_cluster_is_up(running):
    for verb in ("up", "down"):
        done = running.attempt(verb, state=STATE.with_name("fusebox-elsewhere"))
        assert_refused_in_one_line(done, f"FUSEBOX_STATE={STATE} ./fusebox cluster down")
    running.control("status")


@pytest.mark.parametrize("program", ["kube-scheduler", "coredns", "kube-proxy", "kube-apiserver"])
@pytest.mark.long
def test_up_restarts_a_cluster_program_that_was_killed(running, program):
    processes.end(processes.find(program)[:1])
    assert running.attempt("status").returncode == 1
    running.control("up")
    running.control("status")


def test_down_leaves_nothing_on_the_host_while_faults_are_in_effect(no_cluster):
    before = Snapshot.take()
    no_cluster.up()
    one, two, _ = no_cluster.pods()
    no_cluster.control("fault", "cut", one.target, "--for", "300s")
    no_cluster.control("fault", "freeze", two.target, "--for", "300s")
    no_cluster.control("fault", "freeze", "node/node2")
    no_cluster.control("fault", "kill", "node/node3")
    assert_down_restores(no_cluster, before)


@pytest.mark.parametrize("stage", ["node network made", "kubelet started"])
@pytest.mark.long
def test_up_starts_a_healthy_cluster_after_an_earlier_up_was_killed(no_cluster, stage):
    kill_up_at(stage)
    no_cluster.control("up", "--nodes", "2")
    no_cluster.control("status")


@pytest.mark.parametrize("stage", STAGES_OF_UP)
@pytest.mark.long
def test_down_leaves_nothing_on_the_host_after_up_was_killed(no_cluster, stage):
    before = Snapshot.take()
    kill_up_at(stage)
    assert_down_restores(no_cluster, before)


@pytest.mark.long
def test_up_and_down_remove_a_bridge_that_a_killed_up_left_without_its_owner_mark(no_cluster):
    before = Snapshot.take()
    add_bridge = ["ip", "link", "add", BRIDGE, "address", BRIDGE_HARDWARE_ADDRESS, "type", "bridge"]
    run(*add_bridge)
    no_cluster.control("up", "--nodes", "1")
    no_cluster.control("down")
    run(*add_bridge)
    assert_down_restores(no_cluster, before)


@pytest.mark.long
def test_up_starts_a_healthy_cluster_after_down_was_killed_half_way(no_cluster):
    no_cluster.control("up", "--nodes", "2")
    with subprocess.Popen(
        [ROOT / "fusebox", "cluster", "down"], stdout=subprocess.DEVNULL, start_new_session=True
    ) as down:
        try:
            until("down has begun to remove the cluster", lambda: not RECORD.exists(), poll_seconds=0.001)
        finally:
            os.killpg(down.pid, signal.SIGKILL)
    no_cluster.control("up", "--nodes", "3")
    no_cluster.control("status")


@pytest.mark.long
def test_down_leaves_foreign_namespaces_and_processes_alone_that_resemble_its_own(running):
    run("ip", "netns", "add", "cni-foreign")
    reader = subprocess.Popen(["tail", "-f", f"{STATE}/log/etcd.log"], stdout=subprocess.DEVNULL)
    try:
        running.control("down")
        assert reader.poll() is None
        assert "cni-foreign" in run("ip", "netns")
    finally:
        reader.kill()
        reader.wait(WAIT_SECONDS)
        run("ip", "netns", "delete", "cni-foreign")


def test_up_and_down_refuse_to_touch_a_foreign_bridge_with_the_clusters_name(no_cluster):
    run("ip", "link", "add", BRIDGE, "type", "bridge")
    try:
        for verb in ("up", "down"):
            assert_refused_in_one_line(no_cluster.attempt(verb), BRIDGE)
        assert Path("/sys/class/net", BRIDGE).exists()
    finally:
        run("ip", "link", "delete", BRIDGE)


def test_up_refuses_a_state_folder_that_holds_other_files_or_belongs_to_the_system(no_cluster, tmp_path):
    before = Snapshot.take()
    (tmp_path / "letter.txt").write_text("dear")
    for folder in (tmp_path, "/run/fusebox", "/"):
        done = no_cluster.attempt("up", state=folder)
        assert_refused_in_one_line(done, "FUSEBOX_STATE")
    assert (tmp_path / "letter.txt").exists()
    assert Snapshot.take().added_since(before) == {}

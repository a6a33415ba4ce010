"""Each fault does what it says, to its target alone, and heals."""

import json
import subprocess
import sys
import time
from pathlib import Path

import pytest
from counting_pods import ON_HOST, SILENCE_SECONDS, answers, is_silent, process_fields, request
from driver import until
from driver.host import in_node
from driver.waiting import WAIT_SECONDS
from open_connection import OpenConnection

pytestmark = pytest.mark.rotating("faults of the cluster", cases=4)

API_SERVER = ("198.18.0.1", 6443)
KUBELET_OF_NODE1 = ("198.18.0.11", 10250)

# The receiver's clock starts with a line on its standard input, after the datagrams were sent.
UDP_RECEIVER = """
import socket, sys
receiver = socket.socket(type=socket.SOCK_DGRAM)
receiver.bind(("", 9))
print("ready", flush=True)
receiver.settimeout(float(input()))
try:
    receiver.recv(9)
    print("arrived")
except TimeoutError:
    print("silence")
"""
UDP_SENDER = """
import socket, sys
for _ in range(5):
    socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", (sys.argv[1], 9))
"""


def send_datagrams(counting, sender, receiver, seconds=WAIT_SECONDS):
    """Returns `arrived` or `silence`."""
    listen = [*counting.in_pod(receiver), sys.executable, "-c", UDP_RECEIVER]
    with subprocess.Popen(listen, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as listener:
        assert listener.stdout.readline() == "ready\n"
        send = [*counting.in_pod(sender), sys.executable, "-c", UDP_SENDER, receiver.address]
        subprocess.run(send, check=True, timeout=WAIT_SECONDS)
        return listener.communicate(f"{seconds}\n", timeout=seconds + 60)[0].strip()


def is_alive(pid):
    return process_fields(pid)[:1] not in ([], ["Z"])


def context_switches(pids):
    """The counters that rise whenever one of the processes runs."""
    return [line for pid in pids for line in Path(f"/proc/{pid}/status").read_text().splitlines() if "ctxt" in line]


def active_faults(counting):
    return json.loads(counting.attempt("status", "--json").stdout)["faults"]


def test_cut_pod_keeps_running_but_exchanges_no_traffic_until_healed(counting, pods):
    one, two, three = pods
    counting.control("fault", "cut", one.target)
    inside = counting.in_pod(one)
    outside = [counting.in_pod(two), counting.in_pod(three), in_node("node1"), in_node("node2"), ON_HOST]
    assert all(is_silent(network, one.address) for network in outside)
    assert all(is_silent(inside, address) for address in (two.address, three.address, "198.19.1.1", "198.18.0.11"))
    assert answers(inside, "127.0.0.1") and answers(inside, one.address)
    assert answers(counting.in_pod(two), three.address)
    counting.wait_until_counting("one")
    counting.control("fault", "heal")
    assert all(answers(network, one.address) for network in outside)


@pytest.mark.long
def test_cut_of_one_tcp_port_leaves_other_ports_and_udp_working(counting, pods):
    one, two, _ = pods
    counting.control("fault", "cut", one.target, "--tcp-port", "9999")
    assert answers(counting.in_pod(two), one.address)
    counting.control("fault", "cut", one.target, "--tcp-port", "8080")
    assert is_silent(counting.in_pod(two), one.address)
    assert send_datagrams(counting, one, two) == "arrived"
    counting.control("fault", "heal")
    assert answers(counting.in_pod(two), one.address)


@pytest.mark.long
def test_open_connection_gets_no_error_during_a_cut_and_works_after_healing(counting, pods):
    one, _, three = pods
    with OpenConnection(counting.in_pod(one), three.address) as connection:
        counting.control("fault", "cut", three.target)
        connection.send_request()
        # If ARP were cut too, the kernel would report an error after about ten seconds.
        assert connection.receive(12) == "silence"
        assert is_silent(counting.in_pod(one), three.address)
        counting.control("fault", "heal")
        assert connection.receive(WAIT_SECONDS) == "answered"


@pytest.mark.long
def test_deaf_pod_sends_packets_but_receives_none_until_healed(counting, pods):
    one, _, three = pods
    counting.control("fault", "deaf", three.target)
    assert is_silent(counting.in_pod(one), three.address)
    assert send_datagrams(counting, three, one) == "arrived"
    assert send_datagrams(counting, one, three, SILENCE_SECONDS) == "silence"
    counting.control("fault", "heal")
    assert send_datagrams(counting, one, three) == "arrived"


def test_frozen_pod_stops_running_while_other_pods_of_its_node_go_on(counting, pods):
    one, two, _ = pods
    counting.control("fault", "freeze", one.target)
    frozen = counting.processes(one)
    assert is_silent(counting.in_pod(two), one.address)
    assert {process_fields(pid)[0] for pid in frozen} <= {"D", "S", "Z"}
    before = context_switches(frozen)
    counting.wait_until_counting("two")
    assert context_switches(frozen) == before
    counting.control("fault", "heal")
    counting.wait_until_counting("one")


def test_killed_pod_loses_all_its_processes_and_the_kubelet_restarts_it(counting, pods):
    one, _, _ = pods
    before = counting.processes(one)
    assert len(before) >= 3, "the sandbox's process, httpd and the counter"
    counting.mark_as_killed(one)
    counting.control("fault", "kill", one.target)
    until("all its processes are gone", lambda: not any(map(is_alive, before)))
    until("its kubelet restarts it", lambda: counting.restarts("one") > 0)
    counting.wait_until_counting("one")


@pytest.mark.long
def test_killed_container_restarts_while_its_pod_keeps_sandbox_and_address(counting, pods):
    one, _, _ = pods
    sandbox, *others = counting.processes(one)
    assert others
    counting.mark_as_killed(one)
    counting.control("fault", "kill", one.target, "--container", "counter")
    until("its processes are gone", lambda: not any(map(is_alive, others)))
    until("its kubelet restarts it", lambda: counting.restarts("one") > 0)
    counting.wait_until_counting("one")
    assert is_alive(sandbox)
    until("it serves at the same address", lambda: answers(ON_HOST, one.address))


@pytest.mark.long
def test_pods_of_a_cut_node_reach_each_other_but_no_other_node_or_the_api_server(counting, pods):
    one, two, three = pods
    counting.control("fault", "cut", "node/node1")
    assert all(is_silent(network, one.address) for network in (counting.in_pod(three), in_node("node2"), ON_HOST))
    assert is_silent(counting.in_pod(one), *API_SERVER)
    assert is_silent(in_node("node1"), *API_SERVER)
    assert answers(counting.in_pod(one), two.address)
    counting.control("fault", "heal")
    assert answers(counting.in_pod(three), one.address)


@pytest.mark.long
def test_pods_and_kubelet_of_a_frozen_node_do_not_answer_until_healed(counting, pods):
    one, _, three = pods
    counting.control("fault", "freeze", "node/node1")
    assert is_silent(counting.in_pod(three), one.address)
    assert is_silent(ON_HOST, *KUBELET_OF_NODE1)
    counting.control("fault", "heal")
    assert answers(counting.in_pod(three), one.address)


@pytest.mark.long
def test_killed_node_closes_no_connection_and_restarts_its_pods_when_healed(counting, pods):
    _, _, three = pods
    counting.mark_as_killed(three)
    with OpenConnection(ON_HOST, three.address) as connection:
        counting.control("fault", "kill", "node/node2")
        assert connection.receive(SILENCE_SECONDS) == "silence", "no FIN and no RST, as after a power loss"
    status = counting.attempt("status", "--json")
    assert counting.attempt("status").returncode == 1 and not json.loads(status.stdout)["healthy"]
    counting.control("fault", "heal")
    counting.control("status")
    until("its pods start again", lambda: counting.restarts("three") > 0)
    counting.wait_until_counting("three")
    assert answers(ON_HOST, counting.pods()[2].address)


@pytest.mark.long
def test_up_restarts_a_killed_node(running):
    running.control("fault", "kill", "node/node3")
    assert "up again" in running.control("up")
    running.control("status")


@pytest.mark.long
def test_fault_with_a_duration_lasts_that_long_and_then_heals_by_itself(counting, pods):
    one, two, _ = pods
    network = counting.in_pod(two)
    fault = json.loads(counting.control("fault", "cut", one.target, "--for", "2s", "--json"))
    assert answers(network, one.address)
    assert time.monotonic_ns() - fault["atNanos"] > 1.9e9
    until("the status lists no fault", lambda: not active_faults(counting))


@pytest.mark.long
def test_healing_one_fault_by_id_leaves_another_in_effect(counting, pods):
    one, two, three = pods
    network = counting.in_pod(three)
    first = json.loads(counting.control("fault", "cut", one.target, "--json"))
    counting.control("fault", "cut", two.target, "--for", "600s")
    counting.control("fault", "heal", "--id", first["id"])
    assert answers(network, one.address)
    assert is_silent(network, two.address)
    counting.control("fault", "heal")
    assert answers(network, two.address)


@pytest.mark.parametrize("kind", ["cut", "deaf", "freeze", "kill"])
@pytest.mark.long
def test_fault_reports_when_it_took_effect_on_the_hosts_monotonic_clock(counting, pods, kind):
    one, _, _ = pods
    if kind == "kill":
        counting.mark_as_killed(one)
    before = time.monotonic_ns()
    fault = json.loads(counting.control("fault", kind, one.target, "--json"))
    assert before < fault["atNanos"] < fault["doneNanos"] < time.monotonic_ns()


@pytest.mark.long
def test_pods_keep_running_and_faults_work_while_the_api_server_is_stopped(counting, pods):
    one, two, three = pods
    network = counting.in_pod(three)
    counting.control("api", "stop")
    assert "refused" in request(ON_HOST, *API_SERVER)
    assert answers(network, two.address)
    counting.control("fault", "cut", one.target)
    assert is_silent(network, one.address)
    counting.control("fault", "heal")
    assert answers(network, one.address)
    assert_refused_in_one_line(counting.attempt("api", "stop"))
    counting.control("api", "start")
    counting.control("status")
    counting.pods()


def test_bad_cluster_command_gets_one_error_line_and_changes_nothing(counting, pods):
    one, _, _ = pods
    for words in (
        ["fault", "cut"],
        ["fault", "cut", "one"],
        ["fault", "cut", "node/node9"],
        ["fault", "cut", "pod/default/missing"],
        ["fault", "cut", "pod/other/one"],
        ["fault", "kill", one.target, "--container", "nothing"],
        ["fault", "kill", "node/node1", "--container", "counter"],
        ["fault", "cut", one.target, "--container", "counter"],
        ["fault", "cut", one.target, "--for", "soon"],
        ["fault", "cut", one.target, "--for", "0s"],
        ["fault", "cut", one.target, "--for", "2h"],
        ["fault", "melt", one.target],
        ["fault", "heal", "--id", "0badf00d"],
        ["api", "restart"],
        ["load", "/nowhere.tar"],
        ["load", "/etc/passwd"],
        ["up", "--nodes", "0"],
        ["up", "--nodes", "2"],
        ["sideways"],
        [],
    ):
        assert_refused_in_one_line(counting.attempt(*words))
    facts = json.loads(counting.control("status", "--json"))
    assert facts["healthy"] and not facts["faults"]
    assert answers(ON_HOST, one.address)


def assert_refused_in_one_line(done):
    assert done.returncode != 0 and done.stdout == "", done
    assert len(done.stderr.splitlines()) == 1 and "Traceback" not in done.stderr, done

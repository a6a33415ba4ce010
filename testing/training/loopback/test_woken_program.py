"""A member is frozen past its fence time, and wakes when it reaches no other member."""

import signal
import sys
import time

import pytest
from driver.host import proc, processes_where, send

DETECTION = {"suspicionTimeoutMilliseconds": 3000, "unresponsiveTimeoutMilliseconds": 6000, "startupGraceSeconds": 600}
# Longer than the timeouts and the grace together.
FROZEN_SECONDS = 10
WRITER = "import time\nwhile True: print('wrote at', time.monotonic(), flush=True); time.sleep(0.005)"


@pytest.mark.measurement
def test_woken_program_writes_for_less_than_a_fifth_of_a_second(local, agent_home, fusebox_run, report):
    _, agent = local.start([agent_home] * 2, detection=DETECTION)
    run = agent.start([fusebox_run, "--grace=1s", "--", sys.executable, "-c", WRITER], "run")
    local.until("the program's writes", lambda: run.output().count("wrote at") > 200)
    program = processes_where(lambda pid: f"\nPPid:\t{run.popen.pid}\n" in proc(pid, "status"))
    pod = [*program, run.popen.pid, local.processes["m1-agent"].popen.pid]
    send(signal.SIGSTOP, pod)
    frozen_at = time.monotonic()
    local.until("the fence time", lambda: time.monotonic() - frozen_at > FROZEN_SECONDS)
    send(signal.SIGSTOP, [local.processes["m0-agent"].popen.pid])

    woke_at = time.monotonic()
    send(signal.SIGCONT, pod)

    local.until("the program's end", lambda: not any(proc(pid, "cmdline") for pid in program))
    times = [float(line.split()[2]) for line in run.output().splitlines() if line.startswith("wrote at")]
    late = [at - woke_at for at in times if at > woke_at]
    report(f"| {len(late)} writes | the last {max(late, default=0):.3f} s after waking |")
    assert max(late, default=0) < 0.2

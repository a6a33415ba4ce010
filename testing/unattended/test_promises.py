"""The README's six faults, no rank twice, and the emergency stop, with the settings that Fusebox ships.

Each case is a generator with one yield. The parts before it start the jobs, and run in turn. The parts after it mostly
wait, and run side by side, two for each core.
"""

import os
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import double_faults
import promised_faults
import pytest
import silent_ranks
from driver.host import empty_folder
from testbed import Testbed

CASES = [
    promised_faults.emergency_stop,
    promised_faults.faults_in_a_row,
    promised_faults.hung_rank,
    silent_ranks.ranks_on_a_lost_node,
    silent_ranks.silent_then_deleted,
    double_faults.no_rank_twice_on_a_deleted_node,
    double_faults.no_rank_twice_with_a_stalled_agent,
    promised_faults.killed_rank,
    promised_faults.deleted_group,
    promised_faults.blocked_ports,
]
# The pods of all cases would fill two slow cores even while they wait. A new agent would then get too little of its CPU
# request to answer its peers, and Fusebox would replace its pod as lost.
_CASES_AT_ONCE = 2 * (os.process_cpu_count() or 1)


@pytest.fixture(scope="module")
def node_count():
    return 8


@pytest.fixture(scope="class")
def outcomes(request, root, injection, torch_environment, cluster, installed_for_unattended):
    """A future for each selected case."""
    chosen = [item.callspec.params["case"] for item in request.session.items if item.cls is request.cls]
    bed = Testbed(cluster, empty_folder(root / "target/jobs/promises"), print)
    with closing(bed), ThreadPoolExecutor(_CASES_AT_ONCE) as pool:

        def begin(case):
            parts = case(bed, torch_environment)
            start = pool.submit(next, parts)
            return start if start.exception() else pool.submit(list, parts)

        yield {case: begin(case) for case in CASES if case in chosen}


# The first run on a machine installs PyTorch.
@pytest.mark.timeout(3600)
class TestPromises:
    @pytest.mark.parametrize("case", CASES)
    def test_fusebox_keeps_its_promise(self, outcomes, case):
        outcomes[case].result()

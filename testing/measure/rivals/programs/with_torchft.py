"""The job under torchft, with each host as a replica. The variable TORCHFT_TIMEOUT_SEC shortens its timeouts."""

import os
from datetime import timedelta

import work
from torchft import Manager, ProcessGroupGloo

model = work.Model()
group = ProcessGroupGloo(timedelta(seconds=int(os.environ.get("TORCHFT_TIMEOUT_SEC", "60"))))
manager = Manager(group, model.load_state_dict, model.state_dict, min_replica_size=2, replica_id=work.HOST)
while model.step < work.STEPS:
    manager.start_quorum()
    gradient = model.gradient()
    manager.allreduce(gradient).wait()
    if manager.should_commit():
        model.update(gradient, manager.num_participants())
    if model.step % work.SAVE_EVERY == 0 and work.HOST == "h1":
        model.save()

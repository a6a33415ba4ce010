"""Finds in the job's log what Fusebox must never cause. Each function returns one sentence for each violation."""

from collections import defaultdict
from collections.abc import Sequence

from events import Event
from regression import reference_weights

# How long the processes of a frozen pod may run after it wakes, until fusebox-run's SIGKILL reaches them.
WAKING_SECONDS = 1.0


def violations(events: Sequence[Event]) -> list[str]:
    """Checks what must hold at any time of a run."""
    return overlaps(events) + differing_loads(events)


def overlaps(events: Sequence[Event]) -> list[str]:
    """Finds the processes that wrote a line after the first line of a later epoch."""
    newest: Event | None = None
    woken: dict[tuple[str, int], float] = {}
    late: dict[tuple[str, int, str], tuple[Event, Event]] = {}
    # The test logs the wake when it has happened, so the pod's first lines can come before that line.
    for event in events:
        if event.what == "woken":
            woken[event.pod, event.epoch] = event.at
    frozen = set()
    for event in events:
        if event.process == "test":
            if event.what == "frozen":
                frozen.add((event.pod, event.epoch))
        elif newest is None or event.epoch > newest.epoch:
            newest = event
        elif event.epoch < newest.epoch:
            source = event.pod, event.epoch
            if source not in frozen or source not in woken or event.at > woken[source] + WAKING_SECONDS:
                late[event.pod, event.epoch, event.process] = event, newest
    return [
        f"{old.process} of epoch {old.epoch} still ran in {old.pod}, {old.at - new.at:.2f} s after "
        f"{new.process} of epoch {new.epoch} had started in {new.pod}"
        for old, new in late.values()
    ]


def differing_loads(events: Sequence[Event]) -> list[str]:
    """Finds the epochs whose ranks loaded different steps, or in which two processes had the same rank."""
    loads = defaultdict(list)
    for event in events:
        if event.what == "loaded":
            loads[event.epoch].append((event.process, event.value))
    return [
        f"in epoch {epoch}, " + ", ".join(f"{rank} loaded step {step}" for rank, step in sorted(each))
        for epoch, each in loads.items()
        if len({step for _, step in each}) > 1 or len({rank for rank, _ in each}) < len(each)
    ]


def wrong_results(events: Sequence[Event], ranks: int) -> list[str]:
    """Checks that all ranks of the last epoch finished at one step, with the weights of an undisturbed run."""
    last_epoch = max(event.epoch for event in events)
    results = [event for event in events if event.what == "finished" and event.epoch == last_epoch]
    if len(results) != ranks:
        return [f"{len(results)} of {ranks} ranks finished in epoch {last_epoch}"]
    steps = max(event.value[0] for event in results)
    expected = [steps, reference_weights(steps)]
    return [
        f"{event.process} finished with step and weights {event.value}, and an undisturbed run with {expected}"
        for event in results
        if event.value != expected
    ]


def lost_steps(events: Sequence[Event], epoch: int) -> list[str]:
    """Checks that rank 0 saved its last step of that epoch, and that the next ranks to start loaded this step."""
    own = [event for event in events if (event.epoch, event.process) == (epoch, "rank 0")]
    last_step = max(event.value for event in own if event.what == "step")
    if not any(event.what == "saved" and event.value == last_step for event in own):
        return [f"rank 0 did not save step {last_step}, its last of epoch {epoch}"]
    loaded = next((event.value for event in events if event.what == "loaded" and event.epoch > epoch), None)
    if loaded != last_step:
        return [f"rank 0 saved step {last_step} in epoch {epoch}, but the next epoch loaded step {loaded}"]
    return []

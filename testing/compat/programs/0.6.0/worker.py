"""A worker that reports progress, marks silent work, and reads the cause of a burn."""

import fusebox

agent = fusebox.Agent()
with agent.lifeline():
    group = agent.await_("trainer", epoch=1, timeout=300)
    with agent.events() as events:
        agent.progress()
        with agent.busy(60):
            agent.progress(1)
        print(f"rank {group.rank} of {len(group.members)}")
        for event in events:
            if event.group == group.name and event.name in ("fuse-burnt", "group-removed"):
                assert event.cause.reason == "Signal"
                print(f"{event.name} in epoch {event.epoch}")
                break
    agent.leave("finished")

"""A worker that reports a step, and reads the cause of a burn."""

import fusebox

agent = fusebox.Agent()
with agent.lifeline():
    group = agent.await_("trainer")
    with agent.events() as events:
        agent.progress(1)
        print(f"rank {group.rank} of {len(group.members)}")
        for event in events:
            if event.group == group.name and event.name in ("fuse-burnt", "group-removed"):
                assert event.cause.reason == "Signal"
                print(f"{event.name} in epoch {event.epoch}")
                break
    agent.leave("finished")

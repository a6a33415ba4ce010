"""A worker that waits for its group before it opens its lifeline."""

import fusebox

agent = fusebox.Agent()
group = agent.await_("trainer")
with agent.lifeline(), agent.events() as events:
    agent.progress()
    print(f"rank {group.rank} of {len(group.members)}")
    for event in events:
        if event.name == "fuse-burnt":
            print(f"{event.name} in epoch {event.epoch}")
            break
    agent.leave("finished")

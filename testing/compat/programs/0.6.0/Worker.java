import dev.fusebox.client.Agent;
import dev.fusebox.client.Event;
import dev.fusebox.client.Events;
import dev.fusebox.client.Group;
import dev.fusebox.client.Lifeline;
import java.time.Duration;
import java.util.Set;

/** A worker that reports progress, marks silent work, and also ends when it is removed from its group. */
public final class Worker {
    public static void main(String[] arguments) throws Exception {
        Agent agent = Agent.local();
        try (Lifeline held = agent.lifeline()) {
            Group group = agent.await("trainer");
            Set<String> ends = Set.of(Event.FUSE_BURNT, Event.GROUP_REMOVED);
            try (Events events = agent.events()) {
                agent.progress();
                try (var silent = agent.busy(Duration.ofMinutes(1))) {
                    agent.progress(1);
                }
                System.out.println("rank " + group.rank() + " of " + group.members().size());
                Event event = events.next();
                while (!event.group().equals(group.name()) || !ends.contains(event.name())) {
                    event = events.next();
                }
                System.out.println(event.name() + " in epoch " + event.epoch());
            }
            agent.leave("finished");
        }
    }
}

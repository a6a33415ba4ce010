import dev.fusebox.client.Agent;
import dev.fusebox.client.Event;
import dev.fusebox.client.Events;
import dev.fusebox.client.Group;
import dev.fusebox.client.Lifeline;

/** A worker that waits for its group before it opens its lifeline. */
public final class Worker {
    public static void main(String[] arguments) throws Exception {
        Agent agent = Agent.local();
        Group group = agent.await("trainer");
        try (Lifeline held = agent.lifeline();
                Events events = agent.events()) {
            agent.progress();
            System.out.println("rank " + group.rank() + " of " + group.members().size());
            Event event = events.next();
            while (!event.name().equals(Event.FUSE_BURNT)) {
                event = events.next();
            }
            System.out.println(event.name() + " in epoch " + event.epoch());
            agent.leave("finished");
        }
    }
}

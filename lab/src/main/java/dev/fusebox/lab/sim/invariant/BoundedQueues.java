package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.link.ReliableLink;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.List;

/**
 * Queues are bounded: unacknowledged messages never span more than a reliable link's sequence window, and a process
 * never has more queued inputs than its sockets hold.
 */
public final class BoundedQueues implements Invariant, RunListener.OfMessages {
    private static final int MAX_VIOLATIONS = 20;

    private final int mostWaiting;
    private final List<Violation> violations = new ArrayList<>();

    /** Creates the invariant with the maximum number of queued inputs per process. */
    public BoundedQueues(int mostWaiting) {
        this.mostWaiting = mostWaiting;
    }

    @Override
    public String name() {
        return "bounded";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void sent(long atNanos, int from, int to, Session session, Message message) {
        if (message instanceof Message.Reliable reliable) {
            if (reliable.sequence() - reliable.floor() >= ReliableLink.SPAN) {
                violation(
                        atNanos,
                        "%s sent number %d to %s while %d still waits"
                                .formatted(
                                        MemberNames.name(from),
                                        reliable.sequence(),
                                        MemberNames.name(to),
                                        reliable.floor()));
            }
        }
    }

    @Override
    public void waiting(long atNanos, int member, int inputs) {
        if (inputs > mostWaiting) {
            violation(atNanos, inputs + " inputs wait at " + MemberNames.name(member));
        }
    }

    private void violation(long atNanos, String what) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(new Violation(name(), atNanos, what));
        }
    }
}

package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Within a session, incarnations never decrease, and heartbeat sequence numbers on one stream increase. */
public final class MonotonicCounters implements Invariant, RunListener.OfMessages {
    private static final int MAX_VIOLATIONS = 20;

    /** By member; grows as members start. */
    private final List<Optional<SessionCounters>> byMember = new ArrayList<>();

    private final List<Violation> violations = new ArrayList<>();

    private static final class SessionCounters {
        final Session session;
        long incarnation;
        long[] heartbeats = new long[0];

        SessionCounters(Session session) {
            this.session = session;
        }
    }

    @Override
    public String name() {
        return "monotonic";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void started(long atNanos, int member, Session session) {
        begin(member, session);
    }

    @Override
    public void sent(long atNanos, int from, int to, Session session, Message message) {
        switch (message) {
            case Message.Heartbeat beat -> {
                SessionCounters counters = counters(from, session);
                incarnation(atNanos, from, counters, beat.incarnation());
                if (counters.heartbeats.length <= to) {
                    counters.heartbeats = java.util.Arrays.copyOf(counters.heartbeats, 2 * to + 8);
                }
                if (beat.sequence() <= counters.heartbeats[to]) {
                    violation(
                            atNanos,
                            "%s sent heartbeat %d to %s after %d"
                                    .formatted(
                                            MemberNames.name(from),
                                            beat.sequence(),
                                            MemberNames.name(to),
                                            counters.heartbeats[to]));
                }
                counters.heartbeats[to] = beat.sequence();
            }
            case Message.Hello hello -> {
                SessionCounters counters = counters(from, session);
                incarnation(atNanos, from, counters, hello.incarnation());
                if (to < counters.heartbeats.length) {
                    counters.heartbeats[to] = 0;
                }
            }
            case Message.ProbeReply reply -> incarnation(atNanos, from, counters(from, session), reply.incarnation());
            default -> {}
        }
    }

    private SessionCounters counters(int member, Session session) {
        return member < byMember.size()
                        && byMember.get(member)
                                .filter(l -> l.session.equals(session))
                                .isPresent()
                ? byMember.get(member).get()
                : begin(member, session);
    }

    private SessionCounters begin(int member, Session session) {
        while (byMember.size() <= member) {
            byMember.add(Optional.empty());
        }
        SessionCounters counters = new SessionCounters(session);
        byMember.set(member, Optional.of(counters));
        return counters;
    }

    private void incarnation(long atNanos, int from, SessionCounters counters, long said) {
        if (said < counters.incarnation) {
            violation(
                    atNanos,
                    "%s said incarnation %d after %d".formatted(MemberNames.name(from), said, counters.incarnation));
        }
        counters.incarnation = said;
    }

    private void violation(long atNanos, String what) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add(new Violation(name(), atNanos, what));
        }
    }
}

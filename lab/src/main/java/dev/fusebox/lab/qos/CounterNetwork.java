package dev.fusebox.lab.qos;

import dev.fusebox.core.detect.CounterExchange;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.conditions.Link;
import dev.fusebox.lab.qos.conditions.SendSchedule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Simulates sixteen members that run a counter-based detector, with clocks and links set by the conditions. Uses
 * virtual time and one thread: the same seed gives the same run. Under {@link ExperimentConditions#OUTAGE} one member stalls and
 * the others run undisturbed. A stalled member sends nothing of its own but still forwards messages, which slightly
 * favours HeartbeatPath.
 */
final class CounterNetwork {
    static final int MEMBERS = 16;

    private final List<CounterMember> parts = new ArrayList<>();
    private final List<SendSchedule> ticks = new ArrayList<>();
    private final Link[][] links = new Link[MEMBERS][MEMBERS];
    private final CounterHistory history;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::order));
    private long order;
    private long messages;
    private int crashed = -1;
    private long crashNanos = Long.MAX_VALUE;

    private record Event(long atNanos, long order, int member, int from, List<CounterExchange.Payload> payloads) {}

    /** Creates the members. */
    interface MemberFactory {
        CounterMember of(int member, List<MemberId> ids, SplittableRandom random);
    }

    CounterNetwork(
            MemberFactory maker, ExperimentConditions conditions, long intervalNanos, long durationNanos, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<MemberId> ids = CounterMember.ids(MEMBERS);
        this.history = new CounterHistory(MEMBERS, conditions.down(durationNanos));
        for (int member = 0; member < MEMBERS; member++) {
            boolean still = conditions == ExperimentConditions.OUTAGE && member > 0;
            ExperimentConditions own = still ? ExperimentConditions.QUIET : conditions;
            parts.add(maker.of(member, ids, random.split()));
            ticks.add(own.ticks(intervalNanos, durationNanos, random.split()));
            for (int to = 0; to < MEMBERS; to++) {
                links[member][to] = conditions.link(random.split());
            }
            schedule(random.nextLong(intervalNanos), member, member, List.of());
        }
    }

    /** Makes the member permanently silent from the given time on. */
    void crash(int member, long atNanos) {
        crashed = member;
        crashNanos = atNanos;
    }

    /** Runs up to that time. */
    CounterHistory run(long untilNanos) {
        for (Event event = events.poll(); event != null && event.atNanos() < untilNanos; event = events.poll()) {
            if (event.member() == crashed && event.atNanos() >= crashNanos) {
                continue;
            }
            if (event.payloads().isEmpty()) {
                tick(event.member(), event.atNanos());
            } else {
                deliver(event);
            }
        }
        return history;
    }

    /** Returns the number of messages sent. */
    long messages() {
        return messages;
    }

    private void tick(int member, long nowNanos) {
        history.ticked(member, nowNanos);
        send(member, parts.get(member).round(), nowNanos);
        schedule(ticks.get(member).next(nowNanos), member, member, List.of());
    }

    private void deliver(Event event) {
        CounterMember part = parts.get(event.member());
        for (CounterExchange.Payload payload : event.payloads()) {
            send(event.member(), part.receive(event.from(), payload), event.atNanos());
        }
        history.recordCounters(event.member(), part::counter, event.atNanos());
    }

    private void send(int from, List<CounterMember.Send> sends, long nowNanos) {
        for (CounterMember.Send send : sends) {
            messages++;
            long arrives = links[from][send.to()].arrives(nowNanos);
            if (arrives != Link.LOST) {
                schedule(arrives, send.to(), from, List.of(send.payload()));
            }
        }
    }

    private void schedule(long atNanos, int member, int from, List<CounterExchange.Payload> payloads) {
        events.add(new Event(atNanos, order++, member, from, payloads));
    }
}

package dev.fusebox.core.detect;

import dev.fusebox.core.detect.GossipTable.Entry;
import dev.fusebox.core.roster.MemberId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The gossip-style failure detection service (van Renesse, Minsky, Hayden: A gossip-style failure detection service,
 * Middleware 1998, section 2). Each round a member raises its own counter and sends its table of counters to one random
 * live member; received tables are merged by maximum. If a counter has not grown for {@code failAfter} rounds, its
 * member counts as failed: it is left out of tables and is not chosen as a receiver. Its entry is kept for as long
 * again, so that a late table does not revive a dead member. A counter that grows revives the member at any time.
 *
 * <p>Load is one message per member and round at any group size; detection time grows with the logarithm of the size.
 * Every {@value #ANY_MEMBER_EVERY}th round the table goes to any member, even a failed one, so that two halves of a
 * healed partition find each other again (the paper broadcasts for that). Not thread-safe.
 */
public final class GossipCounter implements CounterExchange {
    private static final int ANY_MEMBER_EVERY = 10;

    /**
     * How far a counter may jump beyond what the elapsed rounds explain. A larger value is rejected, because the true
     * counter would never overtake it.
     */
    private static final long CREDIBLE_LEAP = 1_000;

    private final MemberId self;
    private final long session;
    private final int failAfter;
    private final Map<MemberId, CounterState> table = new TreeMap<>();
    private long round;

    /** A member's latest session and counter (0 if unknown), and the local round in which the counter last grew. */
    private record CounterState(long session, long counter, long round) {}

    /**
     * Creates an empty table. A member's timeout starts when the member is first seen.
     *
     * @param session this member's session, higher than any earlier one
     * @param failAfter local rounds without growth after which a member counts as failed
     */
    public GossipCounter(MemberId self, long session, int failAfter) {
        this.self = self;
        this.session = session;
        this.failAfter = failAfter;
    }

    @Override
    public List<Send> round(Group group, RandomGenerator random) {
        round++;
        table.keySet().removeIf(member -> !group.contains(member));
        table.replaceAll((member, known) ->
                round - known.round < 2L * failAfter ? known : new CounterState(Long.MIN_VALUE, 0, known.round));
        List<MemberId> near = List.copyOf(group.reachable());
        List<MemberId> candidates = near.stream().filter(this::isLive).toList();
        if (candidates.isEmpty() || round % ANY_MEMBER_EVERY == 0) {
            candidates = near;
        }
        return candidates.isEmpty()
                ? List.of()
                : List.of(new Send(candidates.get(random.nextInt(candidates.size())), live()));
    }

    private boolean isLive(MemberId member) {
        return round - known(member).round < failAfter;
    }

    private CounterState known(MemberId member) {
        return table.computeIfAbsent(member, m -> new CounterState(Long.MIN_VALUE, 0, round));
    }

    private GossipTable live() {
        List<Entry> entries = new ArrayList<>(table.size() + 1);
        entries.add(new Entry(self, session, round));
        table.forEach((member, known) -> {
            if (known.counter > 0 && isLive(member)) {
                entries.add(new Entry(member, known.session, known.counter));
            }
        });
        return new GossipTable(entries);
    }

    @Override
    public Heard receive(MemberId from, Payload payload, Group group) {
        if (!(payload instanceof GossipTable(List<Entry> entries))) {
            return Heard.dropped(Fault.STALE);
        }
        if (!group.contains(from)) {
            return Heard.dropped(Fault.STRANGER);
        }
        if (entries.stream().anyMatch(this::isForged)) {
            return Heard.dropped(Fault.OUT_OF_RANGE);
        }
        List<MemberId> grown = new ArrayList<>();
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Entry entry : entries) {
            if (!group.contains(entry.member())) {
                // Skip only this entry: the sender may have another revision of the roster.
                faults.add(Fault.STRANGER);
            } else if (!entry.member().equals(self) && isNewer(entry, known(entry.member()))) {
                if (isCredible(entry, known(entry.member()))) {
                    table.put(entry.member(), new CounterState(entry.session(), entry.counter(), round));
                    grown.add(entry.member());
                } else {
                    faults.add(Fault.OUT_OF_RANGE);
                }
            }
        }
        return new Heard(grown, List.of(), faults);
    }

    /** Returns whether the entry claims a later session or counter for this member than the real one. */
    private boolean isForged(Entry entry) {
        return entry.member().equals(self)
                && (entry.session() > session || entry.session() == session && entry.counter() > round);
    }

    private static boolean isNewer(Entry entry, CounterState known) {
        return entry.session() > known.session || entry.session() == known.session && entry.counter() > known.counter;
    }

    private boolean isCredible(Entry entry, CounterState known) {
        return entry.session() > known.session
                || entry.counter() - known.counter <= CREDIBLE_LEAP + 2 * (round - known.round);
    }
}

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
 * The gossip-style failure detection service (van Renesse, Minsky, Hayden: A gossip-style failure detection service, Middleware 1998,
 * section 2). Each round a member raises its own counter and sends its table of counters to one random live member; what arrives is
 * merged by maximum. A member whose counter has not grown for {@code failAfter} rounds is failed: it is gossiped about and to no longer.
 * Its entry is kept for as long again, so that a late table does not bring a dead one back to life. A counter that grows revives it at
 * any time.
 *
 * <p>Load is one message per member and round whatever the group's size, detection grows with its logarithm. Every {@value
 * #ANYBODY_EVERY}th round the table goes to any member, also a failed one, so that two halves of a healed partition find each other
 * again (the paper broadcasts for that). Not thread-safe.
 */
public final class GossipCounter implements CounterExchange {
    private static final int ANY_MEMBER_EVERY = 10;

    /** A counter ahead of ours by more than the rounds that passed could explain is not believed: it would never be overtaken. */
    private static final long CREDIBLE_LEAP = 1_000;

    private final MemberId self;
    private final long session;
    private final int failAfter;
    private final Map<MemberId, CounterState> table = new TreeMap<>();
    private long round;

    /** A member's latest session and counter, 0 if there is none, and the own round in which it grew. */
    private record CounterState(long session, long counter, long round) {}

    /**
     * Nobody was heard yet; everybody counts as grown when it is first seen.
     *
     * @param session of this member, later than any before
     * @param failAfter own rounds without growth after which a member counts as failed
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
                // Of no use, and no reason to drop the rest: revisions of the roster overlap.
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

    /** Whether it knows more of this member than this member does. */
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

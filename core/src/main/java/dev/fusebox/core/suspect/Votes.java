package dev.fusebox.core.suspect;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What observers say about one subject: the newest word of each. Bounded by the observers. Not thread-safe. */
public final class Votes {
    /** How long a vouch counts. */
    public static final long VOUCH_LIFE_NANOS = Nanos.ofMillis(600);

    private final Map<MemberId, ReceivedStatement> newest = new TreeMap<>();

    private record ReceivedStatement(Evidence evidence, long receivedNanos) {}

    /**
     * Takes a statement.
     *
     * @return whether it is news: an older or repeated one changes nothing
     */
    public boolean record(Evidence evidence, long nowNanos) {
        ReceivedStatement before = newest.get(evidence.observer());
        if (before != null && before.evidence.sequence() >= evidence.sequence()) {
            return false;
        }
        newest.put(evidence.observer(), new ReceivedStatement(evidence, nowNanos));
        return true;
    }

    /** An observer's session ended: what it stated is void. */
    public void forget(MemberId observer) {
        newest.remove(observer);
    }

    /** The newest word of that observer. */
    public Optional<Evidence> of(MemberId observer) {
        return Optional.ofNullable(newest.get(observer)).map(ReceivedStatement::evidence);
    }

    /** Observers whose vote stands, sorted. One of weight 0 is shown to people and counts nowhere. */
    public Set<MemberId> voters() {
        Set<MemberId> voters = new TreeSet<>();
        newest.forEach((observer, held) -> {
            if (held.evidence.statement() instanceof Evidence.Vote vote && vote.weight() > 0) {
                voters.add(observer);
            }
        });
        return voters;
    }

    /** Observers whose vouch is alive, sorted. */
    public Set<MemberId> vouchers(long nowNanos) {
        Set<MemberId> vouchers = new TreeSet<>();
        newest.forEach((observer, held) -> {
            if (vouches(held) && nowNanos - held.receivedNanos < VOUCH_LIFE_NANOS) {
                vouchers.add(observer);
            }
        });
        return vouchers;
    }

    /** When the next vouch ends; {@link Nanos#NEVER} if none is alive. */
    public long vouchEndsNanos(long nowNanos) {
        return newest.values().stream()
                .filter(Votes::vouches)
                .mapToLong(held -> held.receivedNanos + VOUCH_LIFE_NANOS)
                .filter(ends -> ends > nowNanos)
                .min()
                .orElse(Nanos.NEVER);
    }

    /**
     * Counts what was said. An observer that nobody reaches says nothing that can be trusted: its vote is no explicit one and its vouch is
     * void. It is probably dead, and then its missing vote must not save its fellow victim: it counts beside an explicit one.
     *
     * @param observers of the subject
     * @param unreachable members about whom a verdict stands
     * @param nodes the node of each member
     */
    public VoteCount count(
            Set<MemberId> observers,
            Quorum quorum,
            Set<MemberId> unreachable,
            Map<MemberId, String> nodes,
            long nowNanos) {
        Set<MemberId> explicit = voters();
        explicit.retainAll(observers);
        explicit.removeAll(unreachable);
        Set<MemberId> vouchers = vouchers(nowNanos);
        vouchers.retainAll(observers);
        vouchers.removeAll(unreachable);
        Set<MemberId> all = new TreeSet<>(explicit);
        if (!explicit.isEmpty()) {
            observers.stream().filter(unreachable::contains).forEach(all::add);
        }
        return new VoteCount(quorum.count(all, nodes), quorum, explicit, vouchers);
    }

    private static boolean vouches(ReceivedStatement held) {
        return held.evidence.statement() instanceof Evidence.Vouch;
    }
}

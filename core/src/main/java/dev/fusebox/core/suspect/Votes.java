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

/** The newest statement of each observer about one subject. Bounded by the number of observers. Not thread-safe. */
public final class Votes {
    /** How long a vouch counts. */
    public static final long VOUCH_LIFE_NANOS = Nanos.ofMillis(600);

    private final Map<MemberId, ReceivedStatement> newest = new TreeMap<>();

    private record ReceivedStatement(Evidence evidence, long receivedNanos) {}

    /**
     * Records a statement.
     *
     * @return whether the statement is new; an older or repeated one changes nothing
     */
    public boolean record(Evidence evidence, long nowNanos) {
        ReceivedStatement before = newest.get(evidence.observer());
        if (before != null && before.evidence.sequence() >= evidence.sequence()) {
            return false;
        }
        newest.put(evidence.observer(), new ReceivedStatement(evidence, nowNanos));
        return true;
    }

    /** Discards an observer's statement after its session ended. */
    public void forget(MemberId observer) {
        newest.remove(observer);
    }

    /** Returns the observer's newest statement. */
    public Optional<Evidence> of(MemberId observer) {
        return Optional.ofNullable(newest.get(observer)).map(ReceivedStatement::evidence);
    }

    /** Returns the observers with an active vote, sorted. */
    public Set<MemberId> voters() {
        Set<MemberId> voters = new TreeSet<>();
        newest.forEach((observer, held) -> {
            if (held.evidence.statement() instanceof Evidence.Vote) {
                voters.add(observer);
            }
        });
        return voters;
    }

    /** Returns the observers with an unexpired vouch, sorted. */
    public Set<MemberId> vouchers(long nowNanos) {
        Set<MemberId> vouchers = new TreeSet<>();
        newest.forEach((observer, held) -> {
            if (vouches(held) && nowNanos - held.receivedNanos < VOUCH_LIFE_NANOS) {
                vouchers.add(observer);
            }
        });
        return vouchers;
    }

    /** Returns when the next vouch expires; {@link Nanos#NEVER} if none is valid. */
    public long vouchEndsNanos(long nowNanos) {
        return newest.values().stream()
                .filter(Votes::vouches)
                .mapToLong(held -> held.receivedNanos + VOUCH_LIFE_NANOS)
                .filter(ends -> ends > nowNanos)
                .min()
                .orElse(Nanos.NEVER);
    }

    /**
     * Counts the votes. The statements of an unreachable observer are ignored. That observer is probably dead, and its
     * missing vote must not protect a subject that failed with it, so it counts as an implicit vote once there is an
     * explicit one.
     *
     * @param observers the subject's observers
     * @param unreachable members that are declared unreachable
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

package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.suspect.Votes;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;
import java.util.Set;

/** The state of one suspected member: the observers' statements, their timing, and the verdict. */
final class Suspicion {
    /** For this long after an objection, verdicts received from peers are ignored. */
    static final long OBJECTION_LIFE_NANOS = Nanos.ofMillis(30_000);

    final MemberId subject;
    final Votes votes = new Votes();

    /** The vote count at the last evaluation. */
    VoteCount count;

    /** Since when H votes (next field: L votes) have been active with no valid vouch; otherwise {@link Nanos#NEVER}. */
    long quorumSinceNanos = Nanos.NEVER;

    long unansweredSinceNanos = Nanos.NEVER;

    /** Whether the suspicion was published; {@code sinceNanos} is the time of that notice. */
    boolean published;

    long sinceNanos = Nanos.NEVER;

    /** Observers that cannot reach the subject while others can, as last published. */
    Set<MemberId> blindObservers = Set.of();

    Optional<Verdict> verdict = Optional.empty();

    /** A verdict received from a peer. It is adopted at {@code peerVerdictDueNanos} unless an observer objects. */
    Optional<Verdict> peerVerdict = Optional.empty();

    long peerVerdictDueNanos;

    /** Time of the last objection by any observer, including this member. */
    long objectedNanos = Long.MIN_VALUE / 2;

    /** Since when the subject has been alive despite the verdict. */
    long provenSinceNanos = Nanos.NEVER;

    /** When this member last sent its vote. */
    long votedNanos;

    /** When this member vouched last. */
    long vouchedNanos = Long.MIN_VALUE / 2;

    Suspicion(MemberId subject, VoteCount none) {
        this.subject = subject;
        this.count = none;
    }

    boolean hasVerdict(VerdictKind kind) {
        return verdict.isPresent() && verdict.get().kind() == kind;
    }

    /** Stores a new count, and starts or stops the timers of both thresholds. */
    void updateCount(VoteCount now, boolean vouchesVoid, long nowNanos) {
        count = now;
        boolean answered = !now.vouchers().isEmpty() && !vouchesVoid;
        unansweredSinceNanos = now.atLeastLow() && !answered ? Math.min(unansweredSinceNanos, nowNanos) : Nanos.NEVER;
        quorumSinceNanos = now.atLeastHigh() && !answered ? Math.min(quorumSinceNanos, nowNanos) : Nanos.NEVER;
    }

    /** Returns whether this object holds nothing of interest and can be dropped. */
    boolean isOver(long nowNanos) {
        return verdict.isEmpty()
                && peerVerdict.isEmpty()
                && nowNanos - objectedNanos >= OBJECTION_LIFE_NANOS
                && blindObservers.isEmpty()
                && votes.voters().isEmpty()
                && votes.vouchers(nowNanos).isEmpty();
    }

    /** Returns whether the subject has left, and no degraded link to it is still published. */
    boolean endedInLeave() {
        return hasVerdict(VerdictKind.LEFT) && blindObservers.isEmpty();
    }

    /** Returns the time elapsed since {@code sinceNanos}; 0 for {@link Nanos#NEVER}. */
    static long elapsedNanos(long sinceNanos, long nowNanos) {
        return sinceNanos == Nanos.NEVER ? 0 : nowNanos - sinceNanos;
    }
}

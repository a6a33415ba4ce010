package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.suspect.Votes;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;
import java.util.Set;

/** All that this member knows of one other in trouble: what observers say, for how long they have, and what came of it. */
final class Suspicion {
    /** So long an objection holds: no verdict that is only heard of counts against it. */
    static final long OBJECTION_LIFE_NANOS = Nanos.ofMillis(30_000);

    final MemberId subject;
    final Votes votes = new Votes();

    /** The votes when it was judged last. */
    VoteCount count;

    /** Since when H votes have stood at the same time with no valid vouch, and since when L have; {@link Nanos#NEVER} if they do not. */
    long quorumSinceNanos = Nanos.NEVER;

    long unansweredSinceNanos = Nanos.NEVER;

    /** Whether people were told of it, and since when it stands. */
    boolean published;

    long sinceNanos = Nanos.NEVER;

    /** Observers that cannot see it while others can, as people were told. */
    Set<MemberId> blindObservers = Set.of();

    Optional<Verdict> verdict = Optional.empty();

    /** A verdict of those who watch it, which holds from then on if nobody objects. */
    Optional<Verdict> peerVerdict = Optional.empty();

    long peerVerdictDueNanos;

    /** When somebody who watches it objected last, this member included. */
    long objectedNanos = Long.MIN_VALUE / 2;

    /** Since when it lives in spite of the verdict. */
    long provenSinceNanos = Nanos.NEVER;

    /** When this member vouched last. */
    long vouchedNanos = Long.MIN_VALUE / 2;

    Suspicion(MemberId subject, VoteCount none) {
        this.subject = subject;
        this.count = none;
    }

    /** Takes a new count. */
    void updateCount(VoteCount now, boolean vouchesVoid, long nowNanos) {
        count = now;
        boolean answered = !now.vouchers().isEmpty() && !vouchesVoid;
        unansweredSinceNanos = now.atLeastLow() && !answered ? Math.min(unansweredSinceNanos, nowNanos) : Nanos.NEVER;
        quorumSinceNanos = now.atLeastHigh() && !answered ? Math.min(quorumSinceNanos, nowNanos) : Nanos.NEVER;
    }

    /** Whether nothing is left of it. */
    boolean isOver(long nowNanos) {
        return verdict.isEmpty()
                && peerVerdict.isEmpty()
                && nowNanos - objectedNanos >= OBJECTION_LIFE_NANOS
                && blindObservers.isEmpty()
                && votes.voters().isEmpty()
                && votes.vouchers(nowNanos).isEmpty();
    }

    /** How long that has stood. */
    static long elapsedNanos(long sinceNanos, long nowNanos) {
        return sinceNanos == Nanos.NEVER ? 0 : nowNanos - sinceNanos;
    }
}

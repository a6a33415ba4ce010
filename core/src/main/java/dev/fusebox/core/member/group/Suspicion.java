package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictInput.Tally;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.suspect.Votes;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;

/** The state of one suspected member: the observers' statements, their timing, and the verdict. */
final class Suspicion {
    /** How long a failed member must be reachable before it is trusted again. */
    private static final long HOLD_DOWN_NANOS = Nanos.ofMillis(30_000);

    final MemberId subject;
    final Votes votes = new Votes();
    final PeerVerdict peerVerdict = new PeerVerdict();
    final SuspicionNotices notices = new SuspicionNotices();

    /** When this member last sent its vote. {@link OwnVotes} keeps this time and the next. */
    long votedNanos;

    /** When this member vouched last. */
    long vouchedNanos = Long.MIN_VALUE / 2;

    /** The vote count at the last evaluation. */
    private VoteCount count;

    /** Since when H votes have been active with no valid vouch; otherwise {@link Nanos#NEVER}. */
    private long quorumSinceNanos = Nanos.NEVER;

    /** The same for L votes. */
    private long unansweredSinceNanos = Nanos.NEVER;

    private Optional<Verdict> verdict = Optional.empty();

    /** Since when the subject has been alive despite the verdict. */
    private long aliveSinceNanos = Nanos.NEVER;

    Suspicion(MemberId subject, VoteCount none) {
        this.subject = subject;
        this.count = none;
    }

    VoteCount count() {
        return count;
    }

    Optional<Verdict> verdict() {
        return verdict;
    }

    boolean hasVerdict(VerdictKind kind) {
        return verdict.isPresent() && verdict.get().kind() == kind;
    }

    void conclude(Verdict reached) {
        verdict = Optional.of(reached);
    }

    void revokeVerdict() {
        verdict = Optional.empty();
    }

    /** Stores a new count, starts or stops the timers of both thresholds, and returns the count with its age. */
    Tally updateCount(VoteCount now, boolean vouchesVoid, long nowNanos) {
        count = now;
        boolean answered = !now.vouchers().isEmpty() && !vouchesVoid;
        unansweredSinceNanos = since(unansweredSinceNanos, now.atLeastLow() && !answered, nowNanos);
        quorumSinceNanos = since(quorumSinceNanos, now.atLeastHigh() && !answered, nowNanos);
        return new Tally(
                now,
                vouchesVoid,
                elapsedNanos(quorumSinceNanos, nowNanos),
                elapsedNanos(unansweredSinceNanos, nowNanos));
    }

    /** Lets the timers that run count from that time at the earliest. */
    void countFrom(long earliestNanos) {
        quorumSinceNanos = Math.max(quorumSinceNanos, earliestNanos);
        unansweredSinceNanos = Math.max(unansweredSinceNanos, earliestNanos);
    }

    /** Names the times at which the verdict table can give another result without a new statement. */
    void wakeAtTimeouts(long timeoutNanos, long nowNanos, EarliestDeadline next) {
        long slowly = VerdictTable.slowTimeoutNanos(timeoutNanos);
        for (long since : List.of(quorumSinceNanos, unansweredSinceNanos)) {
            if (since != Nanos.NEVER) {
                next.at(since + timeoutNanos > nowNanos ? since + timeoutNanos : Nanos.NEVER);
                next.at(since + slowly > nowNanos ? since + slowly : Nanos.NEVER);
            }
        }
        next.at(votes.vouchEndsNanos(nowNanos));
    }

    /** Records whether the failed subject is alive now. Returns when it is trusted again, if it stays alive. */
    long updateHoldDown(boolean alive, long nowNanos) {
        aliveSinceNanos = since(aliveSinceNanos, alive, nowNanos);
        return alive ? aliveSinceNanos + HOLD_DOWN_NANOS : Nanos.NEVER;
    }

    /** Returns whether this object holds nothing of interest and can be dropped. */
    boolean isOver(long nowNanos) {
        boolean idle = verdict.isEmpty()
                && peerVerdict.isIdle(nowNanos)
                && votes.voters().isEmpty()
                && votes.vouchers(nowNanos).isEmpty();
        return (idle || hasVerdict(VerdictKind.LEFT))
                && notices.blindObservers().isEmpty();
    }

    private static long since(long sinceNanos, boolean holds, long nowNanos) {
        return holds ? Math.min(sinceNanos, nowNanos) : Nanos.NEVER;
    }

    /** Returns the time elapsed since {@code sinceNanos}; 0 for {@link Nanos#NEVER}. */
    static long elapsedNanos(long sinceNanos, long nowNanos) {
        return sinceNanos == Nanos.NEVER ? 0 : nowNanos - sinceNanos;
    }
}

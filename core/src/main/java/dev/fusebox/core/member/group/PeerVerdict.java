package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/** A peer's verdict about one subject, which waits for objections before it is adopted. Not thread-safe. */
final class PeerVerdict {
    /** How long a member's observers have to object to a verdict. */
    private static final long OBJECTION_NANOS = Nanos.ofMillis(100);

    /** For this long after an objection, verdicts received from peers are ignored. */
    private static final long OBJECTION_LIFE_NANOS = Nanos.ofMillis(30_000);

    private Optional<Verdict> waiting = Optional.empty();
    private long dueNanos;

    /** Time of the last objection by any observer, including this member. */
    private long objectedNanos = Long.MIN_VALUE / 2;

    /** Lets the verdict wait, unless another does or an objection stands. Returns whether it waits. */
    boolean offer(Verdict verdict, long nowNanos) {
        if (!isIdle(nowNanos)) {
            return false;
        }
        waiting = Optional.of(verdict);
        dueNanos = nowNanos + OBJECTION_NANOS;
        return true;
    }

    /** Hands over the waiting verdict once the time for objections has passed. */
    Optional<Verdict> takeDue(long nowNanos, EarliestDeadline next) {
        if (waiting.isEmpty()) {
            return waiting;
        }
        next.at(dueNanos);
        if (nowNanos < dueNanos) {
            return Optional.empty();
        }
        Optional<Verdict> due = waiting;
        waiting = Optional.empty();
        return due;
    }

    /** Records this member's own objection, unless one stands. Returns whether to send it. */
    boolean mayObject(long nowNanos) {
        boolean may = !objectionStands(nowNanos);
        objectedNanos = may ? nowNanos : objectedNanos;
        return may;
    }

    /** Records another observer's objection, which drops the waiting verdict. Returns whether none stood before. */
    boolean onObjection(long nowNanos) {
        boolean isNew = !objectionStands(nowNanos);
        waiting = Optional.empty();
        objectedNanos = nowNanos;
        return isNew;
    }

    /** Returns whether no verdict waits and no objection stands. */
    boolean isIdle(long nowNanos) {
        return waiting.isEmpty() && !objectionStands(nowNanos);
    }

    private boolean objectionStands(long nowNanos) {
        return nowNanos - objectedNanos < OBJECTION_LIFE_NANOS;
    }
}

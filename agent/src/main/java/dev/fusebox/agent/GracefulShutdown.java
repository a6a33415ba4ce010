package dev.fusebox.agent;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.time.Nanos;
import java.util.function.LongSupplier;

/**
 * Shuts the agent down: notifies the member of the termination, and gives it time to send the resulting messages. If a
 * leave is already acknowledged, there is nothing to wait for; otherwise the member's grace period passes first. On the
 * loop's thread.
 *
 * @param done runs when the agent may exit
 */
record GracefulShutdown(
        DelayScheduler scheduler, LongSupplier clock, ProtocolLoop loop, ApplicationHealth application, Runnable done) {
    /** How long a leave or failure may stay unacknowledged. A silent stream is dropped after this time anyway. */
    private static final long MAX_LEAVE_NANOS = Nanos.ofMillis(2_000);

    static final long MAX_NANOS = ApplicationHealth.LONGEST_PROOF_NANOS + MAX_LEAVE_NANOS;

    private static final long POLL_NANOS = Nanos.ofMillis(20);

    void begin() {
        application.terminated();
        awaitPendingExit();
    }

    /** A pending exit keeps its deadline, which on a busy node is much later than the end of the grace period. */
    private void awaitPendingExit() {
        if (application.isExitPending() && !isExplained()) {
            scheduler.after(POLL_NANOS, this::awaitPendingExit);
        } else {
            loop.accept(new Input.Terminating());
            checkDone(clock.getAsLong());
        }
    }

    private boolean isExplained() {
        return loop.hasLeftOrFailed() || loop.views().isEmpty();
    }

    private void checkDone(long startNanos) {
        long passedNanos = clock.getAsLong() - startNanos;
        if ((isExplained() && loop.settled()) || passedNanos >= MAX_LEAVE_NANOS) {
            done.run();
        } else {
            scheduler.after(POLL_NANOS, () -> checkDone(startNanos));
        }
    }
}

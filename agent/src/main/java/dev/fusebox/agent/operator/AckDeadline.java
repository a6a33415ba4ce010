package dev.fusebox.agent.operator;

import dev.fusebox.agent.loop.DelayScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Ends a stream on which the operator does not acknowledge a burn, or a request for contact. The operator may have been
 * on the node that failed, and gRPC's keepalive takes up to 15 s to notice that.
 * One instance per stream; on the loop's thread.
 */
final class AckDeadline {
    /** As long as the keepalive waits for its answer, so that a busy operator is left no sooner. */
    static final long SECONDS = 5;

    private final DelayScheduler scheduler;
    /** No deadline applies before the answer to the hello, because a new leader may have many agents to admit. */
    private long acks;

    AckDeadline(DelayScheduler scheduler) {
        this.scheduler = scheduler;
    }

    void acknowledged() {
        acks++;
    }

    /** Runs {@code missed} unless the operator acknowledges in time. */
    void expect(Runnable missed) {
        long before = acks;
        if (before > 0) {
            scheduler.after(TimeUnit.SECONDS.toNanos(SECONDS), () -> {
                if (acks == before) {
                    missed.run();
                }
            });
        }
    }
}

package dev.fusebox.agent;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.time.Nanos;
import io.netty.channel.EventLoop;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shuts the agent down: notifies the member of the termination, and gives it time to send the resulting messages. If a
 * leave is already acknowledged, there is nothing to wait for; otherwise the member's grace period passes first.
 */
final class GracefulShutdown {
    private static final long MAX_NANOS = Nanos.ofMillis(1_000);
    /** Longer than the member's grace period for a termination without a leave. */
    private static final long UNEXPLAINED_NANOS = Nanos.ofMillis(400);

    private static final long POLL_MILLISECONDS = 20;

    private final EventLoop eventLoop;
    private final ProtocolLoop loop;
    private final ApplicationHealth application;
    private final CountDownLatch done = new CountDownLatch(1);
    private long startNanos;

    GracefulShutdown(EventLoop eventLoop, ProtocolLoop loop, ApplicationHealth application) {
        this.eventLoop = eventLoop;
        this.loop = loop;
        this.application = application;
    }

    /** Blocks until the last messages are acknowledged, for at most 1.5 s. Must not run on the loop's thread. */
    void run() {
        eventLoop.execute(() -> {
            startNanos = System.nanoTime();
            application.terminated();
            loop.accept(new Input.Terminating());
            checkDone();
        });
        try {
            done.await(MAX_NANOS * 3 / 2, TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void checkDone() {
        long passedNanos = System.nanoTime() - startNanos;
        boolean explained = application.leaving() || loop.views().isEmpty() || passedNanos >= UNEXPLAINED_NANOS;
        if ((explained && loop.settled()) || passedNanos >= MAX_NANOS) {
            done.countDown();
        } else {
            eventLoop.schedule(this::checkDone, POLL_MILLISECONDS, TimeUnit.MILLISECONDS);
        }
    }
}

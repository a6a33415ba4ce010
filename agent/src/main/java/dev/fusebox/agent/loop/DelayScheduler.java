package dev.fusebox.agent.loop;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs delayed actions. On the loop's thread. */
@FunctionalInterface
public interface DelayScheduler {
    /**
     * Runs the action once after the delay, unless it is cancelled first.
     *
     * @return a handle that cancels the action
     */
    Runnable after(long nanos, Runnable action);

    /** Runs the action again and again, with that delay before each run. */
    default void every(long nanos, Runnable action) {
        after(nanos, () -> {
            every(nanos, action);
            action.run();
        });
    }

    /** Returns a scheduler on the event loop. Even without a delay, an action runs after the sockets were read. */
    static DelayScheduler on(EventLoop eventLoop) {
        return (nanos, action) -> {
            Future<?> due = eventLoop.schedule(action, nanos, TimeUnit.NANOSECONDS);
            return () -> due.cancel(false);
        };
    }
}

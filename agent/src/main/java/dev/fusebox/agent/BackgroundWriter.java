package dev.fusebox.agent;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A background thread for blocking, fire-and-forget writes. The log and the group files each have an instance, so that
 * neither delays the other. Tasks that do not fit into the queue are dropped and counted. Thread-safe.
 */
final class BackgroundWriter implements Executor {
    private static final int MAX_WAITING = 512;

    private final ThreadPoolExecutor thread;

    BackgroundWriter(String name, AgentCounters counts) {
        thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING),
                task -> {
                    Thread one = new Thread(task, name);
                    one.setDaemon(true);
                    return one;
                },
                (task, full) -> counts.count(DropReason.CHORES));
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    /** Stops accepting tasks, and waits up to the timeout for the queued ones. */
    void finish(long timeoutMilliseconds) {
        thread.shutdown();
        try {
            thread.awaitTermination(timeoutMilliseconds, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

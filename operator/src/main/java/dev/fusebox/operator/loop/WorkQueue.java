package dev.fusebox.operator.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The hub's work queue. Work from agents is bounded. Work from Kubernetes is proportional to the number of objects, and
 * is never dropped. Thread-safe, with a single consumer.
 */
final class WorkQueue {
    /** Maximum number of queued messages from agents. */
    static final int FROM_AGENTS = 16_384;

    private final BlockingQueue<Runnable> waiting = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(FROM_AGENTS);
    private final Duration patience;

    /** Creates a queue in which work from an agent waits up to {@code patience} for room. */
    WorkQueue(Duration patience) {
        this.patience = patience;
    }

    void submit(Runnable work) {
        waiting.add(work);
    }

    /** Queues work from an agent. Waits while the queue is full, and returns false if no room appears in time. */
    boolean submitFromAgent(Runnable work) {
        try {
            if (!room.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
        }
        submit(() -> {
            room.release();
            work.run();
        });
        return true;
    }

    /**
     * Removes and returns all queued work, waiting up to {@code nanos} for the first item. A loop that is behind catches
     * up this way, because it evaluates each group once per batch.
     */
    List<Runnable> take(long nanos) throws InterruptedException {
        List<Runnable> batch = new ArrayList<>();
        Runnable first = waiting.poll(nanos, TimeUnit.NANOSECONDS);
        if (first != null) {
            batch.add(first);
            waiting.drainTo(batch);
        }
        return batch;
    }
}

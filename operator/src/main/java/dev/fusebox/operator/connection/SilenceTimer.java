package dev.fusebox.operator.connection;

import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Counts the ticks in which one connection of a watch has received nothing. A pause of this process is a single tick,
 * so it does not look like a silent connection. Thread-safe.
 */
final class SilenceTimer {
    static final int TICKS_PER_TIMEOUT = 5;

    private final WatchMonitor watches;
    private final String path;
    private volatile long heardNanos;
    private volatile boolean stopped;

    SilenceTimer(WatchMonitor watches, String path) {
        this.watches = watches;
        this.path = path;
    }

    /** Starts once the API server has accepted the watch. {@code onTick} receives the silent ticks in a row. */
    void start(IntConsumer onTick) {
        long openedNanos = watches.nowNanos();
        heardNanos = openedNanos;
        watches.heard(path, openedNanos);
        Thread.ofVirtual().name("silence of " + path).start(() -> run(openedNanos, onTick));
    }

    void heard() {
        heardNanos = watches.nowNanos();
    }

    void stop() {
        stopped = true;
    }

    private void run(long openedNanos, IntConsumer onTick) {
        Duration tick = watches.timeout().dividedBy(TICKS_PER_TIMEOUT);
        long reportedNanos = openedNanos;
        int silentTicks = 0;
        try {
            for (Thread.sleep(tick); !stopped; Thread.sleep(tick)) {
                long latestNanos = heardNanos;
                if (latestNanos == reportedNanos) {
                    silentTicks++;
                } else {
                    silentTicks = 0;
                    reportedNanos = latestNanos;
                    watches.heard(path, latestNanos);
                }
                onTick.accept(silentTicks);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }
}

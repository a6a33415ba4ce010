package dev.fusebox.agent.pace;

import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.Links;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads the links about once a minute, and only while the job works, because an idle GPU may narrow its link to save
 * power. A driver can block a reading, so that runs on another thread, and no second one begins beside it. Everything
 * else is on the loop's thread.
 */
public final class LinkSensor {
    private static final long LOOK_NANOS = Nanos.ofMillis(10_000);
    private static final int LOOKS_PER_READING = 6;

    /** A reading that took longer may be of a time in which the job did not work. */
    private static final long DEADLINE_NANOS = Nanos.ofMillis(5_000);

    private final PodPace pace;
    private final Supplier<Links> read;
    private final Executor background;
    private final Executor loop;
    private final LongSupplier clock;
    private int looksToSkip;
    private boolean isReading;

    /** Creates a sensor that has not started. The clock is monotonic, in nanoseconds. */
    public LinkSensor(PodPace pace, Supplier<Links> read, Executor background, Executor loop, LongSupplier clock) {
        this.pace = pace;
        this.read = read;
        this.background = background;
        this.loop = loop;
        this.clock = clock;
    }

    public void start(DelayScheduler scheduler) {
        scheduler.every(LOOK_NANOS, this::look);
    }

    private void look() {
        long nowNanos = clock.getAsLong();
        if (looksToSkip > 0) {
            looksToSkip--;
        } else if (!isReading && pace.isWorking(nowNanos)) {
            looksToSkip = LOOKS_PER_READING - 1;
            isReading = true;
            background.execute(() -> {
                Links links = read.get();
                loop.execute(() -> deliver(links, nowNanos));
            });
        }
    }

    private void deliver(Links links, long begunNanos) {
        isReading = false;
        if (clock.getAsLong() - begunNanos <= DEADLINE_NANOS) {
            pace.onLinks(links, begunNanos);
        }
    }
}

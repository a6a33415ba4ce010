package dev.fusebox.harness.command;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Sleeps, for example to keep a fault in place for a given time. Use {@link Poll} to wait for a condition. */
public final class Pause {
    private Pause() {}

    /** Returns when {@link System#nanoTime()} has reached this value. */
    public static void until(long nanos) {
        sleep(Duration.ofNanos(nanos - System.nanoTime()));
    }

    public static void sleep(Duration duration) {
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", interrupted);
        }
    }
}

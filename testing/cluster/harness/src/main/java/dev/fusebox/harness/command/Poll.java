package dev.fusebox.harness.command;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls a condition until it holds or a timeout expires. */
public final class Poll {
    private Poll() {}

    /**
     * Returns as soon as the condition holds.
     *
     * @param what the condition in words, as in "not cordoned after 30 s"
     * @param poll the interval between two checks
     * @throws CommandFailure after the timeout
     */
    public static void until(String what, Duration deadline, Duration poll, BooleanSupplier condition) {
        if (!within(deadline, poll, condition)) {
            throw new CommandFailure("not " + what + " after " + deadline.toSeconds() + " s");
        }
    }

    /** Returns whether it came true in time. */
    public static boolean within(Duration deadline, Duration poll, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + deadline.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            Pause.sleep(poll);
        }
        return true;
    }
}

package dev.fusebox.harness.command;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waiting for what only looking again and again can tell. */
public final class Poll {
    private Poll() {}

    /**
     * Returns as soon as it is so.
     *
     * @param what for people, as in "not cordoned after 30 s"
     * @param poll between two looks
     * @throws CommandFailure if it is not so in time
     */
    public static void until(String what, Duration deadline, Duration poll, BooleanSupplier so) {
        if (!within(deadline, poll, so)) {
            throw new CommandFailure("not " + what + " after " + deadline.toSeconds() + " s");
        }
    }

    /** Returns whether it came true in time. */
    public static boolean within(Duration deadline, Duration poll, BooleanSupplier so) {
        long deadlineNanos = System.nanoTime() + deadline.toNanos();
        while (!so.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                return false;
            }
            Pause.sleep(poll);
        }
        return true;
    }
}

package dev.fusebox.agent.check;

/**
 * Counts consecutive failed attempts of a check. The check fails at the threshold, and recovers with the next success.
 * Attempts before the first success do not count: an application that has not started cannot have failed. Pure. Not
 * thread-safe.
 */
final class FailureCount {
    private final int threshold;
    private boolean armed;
    private int inARow;

    /** How an attempt changed the state of the check. */
    enum Change {
        NONE,
        FAILED,
        RECOVERED
    }

    FailureCount(int threshold) {
        this.threshold = threshold;
    }

    Change record(boolean healthy) {
        if (healthy) {
            boolean failed = failed();
            armed = true;
            inARow = 0;
            return failed ? Change.RECOVERED : Change.NONE;
        }
        if (!armed || failed()) {
            return Change.NONE;
        }
        inARow++;
        return failed() ? Change.FAILED : Change.NONE;
    }

    /** Returns whether an attempt has succeeded yet. */
    boolean armed() {
        return armed;
    }

    boolean failed() {
        return inARow >= threshold;
    }
}

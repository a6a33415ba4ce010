package dev.fusebox.core.roster;

/**
 * One run of an agent process.
 *
 * @param counter persisted boot counter, from 1
 * @param random distinguishes two sessions if the counter was lost
 */
public record Session(long counter, long random) {
    public Session {
        if (counter < 1) {
            throw new IllegalArgumentException("a session's counter is at least 1, not " + counter);
        }
    }

    /** Returns whether this session began before the other. Sessions with equal counters are not ordered. */
    public boolean isBefore(Session other) {
        return counter < other.counter;
    }
}

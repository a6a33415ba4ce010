package dev.fusebox.operator.history;

/**
 * What failures have cost.
 *
 * @param seconds the duration of the interruptions
 * @param memberSeconds the sum of each interruption's duration times its number of members
 */
public record Cost(long incidents, double seconds, double memberSeconds) {
    static final Cost NONE = new Cost(0, 0, 0);
    static final Cost INCIDENT = new Cost(1, 0, 0);

    Cost plus(Cost other) {
        return new Cost(incidents + other.incidents, seconds + other.seconds, memberSeconds + other.memberSeconds);
    }

    /** Returns the part of one of several nodes that failed together: each had the incident, and they share the time. */
    Cost sharedBy(int nodes) {
        return new Cost(incidents, seconds / nodes, memberSeconds / nodes);
    }
}

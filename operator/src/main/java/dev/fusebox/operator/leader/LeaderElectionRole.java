package dev.fusebox.operator.leader;

/** This replica's role in the leader election, as far as it knows. */
public enum LeaderElectionRole {
    /** Knows of no leader, and cannot become one, because the API server does not answer. */
    UNDECIDED,
    /** Holds the Lease, and renewed it in time. */
    LEADING,
    /** Could not renew the Lease in time, and knows of no other holder. Writes nothing, but keeps its agents. */
    SUSPENDED,
    /** Another replica holds or may hold the Lease. */
    FOLLOWING;

    boolean hasTerm() {
        return this == LEADING || this == SUSPENDED;
    }
}

package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * What the agent sees of its application; taken once a second.
 *
 * @param atNanos monotonic time of the sample
 * @param connections the application's TCP connections to members of any group
 * @param obstacle why connections cannot be read, if so
 * @param step the member's step, if a process has reported one since the previous sample
 */
public record Sample(
        long atNanos,
        List<Connection> connections,
        Optional<Progress.State> obstacle,
        Optional<Step> step,
        RankSample ranks) {
    public Sample {
        connections = List.copyOf(connections);
    }

    /**
     * The kernel's counters of one connection.
     *
     * @param id unique among all connections of the pod, also past ones
     * @param segments data segments in both directions
     * @param unread whether received data waits for the application
     * @param unsent whether data waits for the peer to accept it
     */
    public record Connection(
            long id,
            MemberId peer,
            long sentAgoMillis,
            long receivedAgoMillis,
            long sentBytes,
            long receivedBytes,
            long segments,
            boolean unread,
            boolean unsent) {}

    /**
     * The lowest step of a member's processes.
     *
     * @param atNanos monotonic time at which a process last reported a new step
     * @param changes rises whenever a process reports a new step, even if the lowest stays
     * @param beforeReset the last step before the lowest counter last started again; 0 if it has only risen
     */
    public record Step(long number, long atNanos, long changes, long beforeReset) {}
}

package dev.fusebox.operator.rules;

import java.util.OptionalLong;

/**
 * What a repair has to know about the starts in a group.
 *
 * @param own the start of the member that would be repaired
 * @param otherAwaySeconds for how long, during this failure and since the last repair, the service has lacked another member that it has had;
 *     empty if it lacks none
 * @param besideHealthySeconds for how long the member has failed; 0 if no other member is healthy
 * @param slow whether the member still answers its check, if late
 * @param holdsQuorum whether no majority is healthy without it
 * @param hasServed whether the member is known to have been healthy
 */
public record Members(
        Startup own,
        OptionalLong otherAwaySeconds,
        long besideHealthySeconds,
        boolean slow,
        boolean holdsQuorum,
        boolean hasServed) {
    /** All members have started. */
    public static final Members STARTED = new Members(Startup.DONE, OptionalLong.empty(), 0, false, false, true);
}

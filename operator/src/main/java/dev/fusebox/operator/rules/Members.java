package dev.fusebox.operator.rules;

import java.util.OptionalLong;

/**
 * What a repair has to know about the starts in a group.
 *
 * @param own the start of the member that would be repaired
 * @param otherAwaySeconds for how long, during this failure, another member has been starting, down or missing; empty
 *     if none is
 * @param anotherWorks whether any other member runs without a failure, or is starting
 */
public record Members(Startup own, OptionalLong otherAwaySeconds, boolean anotherWorks) {
    /** All members have started. */
    public static final Members STARTED = new Members(Startup.DONE, OptionalLong.empty(), true);
}

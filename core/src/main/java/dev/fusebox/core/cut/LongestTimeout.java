package dev.fusebox.core.cut;

import dev.fusebox.core.time.Nanos;

/**
 * The longest time for which a group's settings let a member be silent, unless it has flapped. An agent renews its
 * command's lease for this time, and the operator's fence waits for it. Both ask this class, because a lease that
 * outlasted the fence would let two commands run with one rank. docs/develop/fence.md calls it T.
 */
public final class LongestTimeout {
    private LongestTimeout() {}

    /**
     * Returns the time in nanoseconds. The arguments are the fields of {@code spec.detection} with these names.
     *
     * @param timeoutMilliseconds counts under every detector, so that a change of the detector shortens no fence
     */
    public static long nanos(
            long heartbeatIntervalMilliseconds,
            long timeoutMilliseconds,
            long suspicionTimeoutMilliseconds,
            long unresponsiveTimeoutMilliseconds,
            long refusedTimeoutMilliseconds) {
        long untilVerdict = Math.max(
                timeoutMilliseconds + suspicionTimeoutMilliseconds,
                Math.max(unresponsiveTimeoutMilliseconds, refusedTimeoutMilliseconds));
        long untilIsolatedNanos = IsolationRule.timeoutNanos(
                Nanos.ofMillis(heartbeatIntervalMilliseconds), Nanos.ofMillis(suspicionTimeoutMilliseconds));
        return Math.max(Nanos.ofMillis(untilVerdict), untilIsolatedNanos);
    }
}

package dev.fusebox.lab.qos.group;

import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.sim.scenario.Fault;

/**
 * A real failure, which the group should detect.
 *
 * @param member the member that fails
 * @param down the period of the failure; a crash never ends
 */
record InjectedFailure(int member, TimeSpan down) {
    /** For this long after a failure, events are still attributed to it: the loop notices its stall, streams reopen. */
    private static final long AFTERMATH_NANOS = 3_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE - AFTERMATH_NANOS;

    /** Returns a permanent crash, after which the host does not answer either. */
    static InjectedFailure crash(int member, long atNanos) {
        return new InjectedFailure(member, new TimeSpan(atNanos, NEVER));
    }

    boolean isCrash() {
        return down.endNanos() == NEVER;
    }

    /** Returns whether the fault that the simulator reports is the start of this failure. */
    boolean isBegunBy(long atNanos, Fault fault) {
        return atNanos == down.startNanos() && fault.action().members().contains(member);
    }

    /** Returns whether an event at the given time can be attributed to this failure. */
    boolean explains(long atNanos) {
        return down.contains(atNanos) || (atNanos >= down.endNanos() && atNanos - down.endNanos() < AFTERMATH_NANOS);
    }

    /** Returns whether this failure affects the given member at the given time. */
    boolean explains(int who, long atNanos) {
        return who == member && explains(atNanos);
    }

    /** Returns how much of the period overlaps this failure and its aftermath. */
    long within(long fromNanos, long toNanos) {
        return new TimeSpan(down.startNanos(), down.endNanos() + AFTERMATH_NANOS).within(fromNanos, toNanos);
    }
}

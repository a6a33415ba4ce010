package dev.fusebox.lab.sim.scenario;

import java.util.List;

/**
 * A failure or a planned change in a scenario.
 *
 * @param index the position in the scenario file, from 0
 * @param kind the key in the scenario file
 * @param atNanos the start time
 * @param untilNanos the end time; {@link Long#MAX_VALUE} if the fault never ends
 */
public record Fault(int index, String kind, long atNanos, long untilNanos, Action action) {
    /** The effect of a fault. Members are identified by index. */
    public sealed interface Action {
        /** Returns the affected members. */
        List<Integer> members();
    }

    /** The host vanishes: nothing is sent, nothing answers. */
    public record Crash(List<Integer> members) implements Action {}

    /** The process is killed: its streams are reset, and its host refuses connections. */
    public record Kill(List<Integer> members) implements Action {}

    /** The agent restarts with a new session. */
    public record Restart(List<Integer> members, boolean keepState) implements Action {}

    /** The process is frozen: its streams stay open, it answers nothing, and its inputs queue up. */
    public record Pause(List<Integer> members) implements Action {}

    /**
     * The host is suspended with its kernel: the process is frozen, and no packet arrives or leaves.
     *
     * @param clockStops whether the monotonic clock omits the suspension, so that the member notices no stall
     */
    public record Suspend(List<Integer> members, boolean clockStops) implements Action {}

    /** The members alternate between paused and running, all at the same times. */
    public record Blink(List<Integer> members, long stoppedNanos, long runningNanos) implements Action {}

    /** Processing each input takes {@code costNanos}. */
    public record Starve(List<Integer> members, long costNanos) implements Action {}

    /**
     * The members' nodes are overloaded: each wake-up waits for the CPU.
     *
     * @param scale a factor on the measured waits
     */
    public record Busy(List<Integer> members, double scale) implements Action {}

    /**
     * The members' incoming or outgoing messages are lost.
     *
     * @param onNanos the length of a lossy phase, which alternates with {@code offNanos} without loss; 0 if always
     *     lossy
     */
    public record Drop(List<Integer> members, boolean incoming, double probability, long onNanos, long offNanos)
            implements Action {}

    /** One link is lossy. */
    public record Link(int first, int second, boolean forward, boolean back, double probability) implements Action {
        @Override
        public List<Integer> members() {
            return List.of(first, second);
        }
    }

    /** Members of different sets cannot reach each other; those not named are in the first. */
    public record Partition(List<List<Integer>> sets) implements Action {
        @Override
        public List<Integer> members() {
            return sets.stream().flatMap(List::stream).toList();
        }
    }

    /** Everything from these members arrives later. */
    public record Delay(List<Integer> members, long addNanos) implements Action {}

    /** The members' clocks drift. A jump affects only the wall clock, which no member reads. */
    public record Clock(List<Integer> members, double rate, long jumpNanos) implements Action {}

    /** The members falsely vote against, or vouch for, the members in {@code about}. */
    public record Lie(List<Integer> members, List<Integer> about, boolean accuse) implements Action {}

    /** The members' applications burn the fuse. */
    public record Signal(List<Integer> members) implements Action {}

    /** The members leave as planned. */
    public record Leave(List<Integer> members) implements Action {}

    /** The lifelines of the members' applications close. */
    public record Application(List<Integer> members) implements Action {}

    /** New members join. */
    public record Join(List<Integer> members) implements Action {}

    /** The operator is unreachable in both directions. */
    public record OperatorDown() implements Action {
        @Override
        public List<Integer> members() {
            return List.of();
        }
    }
}

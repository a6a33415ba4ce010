package dev.fusebox.core.hang;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whether a group's application makes progress.
 *
 * @param step the lowest step of the members that report one
 * @param hang present in state {@link State#MEMBER_HANGS}, and without members in {@link State#NO_MEMBER_NAMED} if the
 *     probes show what the job waits in
 */
public record Progress(State state, OptionalLong step, Optional<Hang> hang, ClockReading clock) {
    /** There is nothing to judge by. */
    public static final Progress UNKNOWN = of(State.NO_TRAFFIC);

    /** The reasons of the condition {@code ApplicationProgressing}. */
    public enum State {
        /** Too few members have steady traffic with each other, or report steps. */
        NO_TRAFFIC,
        /** The job has only just begun to work in this epoch. */
        LEARNING,
        /** The job works, or pauses for no longer than usual. */
        PROGRESSING,
        /** The others have waited for a member for too long. */
        MEMBER_HANGS,
        /** The job has paused for unusually long, but the evidence points at no member. */
        NO_MEMBER_NAMED,
        /** The sensor does not run, or the kernel does not answer it. */
        SENSOR_UNAVAILABLE,
        /** A proxy owns the connections. */
        SERVICE_MESH,
        /** Reading all connections would cost too much. */
        TOO_MANY_CONNECTIONS,
        /** Members share an IP address, so a connection does not identify a member. */
        SHARED_ADDRESS
    }

    /** Creates a progress without times. */
    public Progress(State state, OptionalLong step, Optional<Hang> hang) {
        this(state, step, hang, ClockReading.NONE);
    }

    /** Returns the same facts under another state. */
    public Progress in(State other) {
        return new Progress(other, step, hang, clock);
    }

    /** Returns a state without details. */
    public static Progress of(State state) {
        return new Progress(state, OptionalLong.empty(), Optional.empty());
    }

    /** Returns this progress as it stands that much later. */
    public Progress after(long millis) {
        return new Progress(state, step, hang.map(h -> h.lasting(h.millis() + millis)), clock.after(millis));
    }

    /** Returns whether the two differ in more than the step and the passing of time. */
    public boolean differsFrom(Progress other) {
        return state != other.state
                || clock.differsFrom(other.clock)
                || !hang.map(h -> h.lasting(0)).equals(other.hang.map(h -> h.lasting(0)));
    }
}

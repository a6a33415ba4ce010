package dev.fusebox.agent.supervisor;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Follows whether an operator hears this pod now, and whether one may ever have. An operator that has heard a pod may
 * delete it by force, so the pod counts as known before its hello is sent. Only a refusal of that hello takes this
 * back. On the loop's thread.
 */
public final class OperatorContact {
    private final Supplier<AsideMark> mark;
    private final LongSupplier clock;
    private final UntoldBurn untold;
    private boolean awaitsFirstAnswer;
    private boolean accepted;

    /** Whether a hello was sent on the current stream, and not refused. */
    private boolean mayBeHeard;

    /** When the last accepted stream ended. */
    private OptionalLong lostNanos = OptionalLong.empty();

    OperatorContact(Supplier<AsideMark> mark, LongSupplier clock, UntoldBurn untold) {
        this.untold = untold;
        this.mark = mark;
        this.clock = clock;
    }

    /** Handles a stream that has opened, before the hello is sent on it. */
    public void attaching() {
        awaitsFirstAnswer = !mark.get().isKnownToOperator();
        mark.get().setKnownToOperator(true);
        mayBeHeard = true;
        untold.attaching();
    }

    /** Handles the operator's first message on a stream, unless that is a refusal. */
    public void accepted() {
        awaitsFirstAnswer = false;
        accepted = true;
    }

    /** Handles a refusal, as by a replica that does not lead. */
    public void refused() {
        mayBeHeard = accepted;
        if (awaitsFirstAnswer) {
            mark.get().setKnownToOperator(false);
        }
    }

    /** Handles the end of a stream. */
    public void detached() {
        if (accepted) {
            lostNanos = OptionalLong.of(clock.getAsLong());
        }
        awaitsFirstAnswer = false;
        accepted = false;
        untold.detached(mayBeHeard);
        mayBeHeard = false;
    }

    /** Handles the agent's termination signal. */
    public void agentEnds() {
        untold.agentEnds();
    }

    /** Returns whether this agent has had an operator, but none for that long. */
    boolean isLostFor(long nanos) {
        return !accepted && lostNanos.isPresent() && clock.getAsLong() - lostNanos.getAsLong() >= nanos;
    }

    /** Returns whether the operator has accepted the current stream. */
    public boolean isAccepted() {
        return accepted;
    }
}

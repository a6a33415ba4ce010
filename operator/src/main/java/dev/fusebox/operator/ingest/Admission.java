package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.Refusal;
import java.util.Optional;

/** Whether agents are taken in at this moment. Called on transport threads; must not block. */
public interface Admission {
    /** Always open. */
    Admission OPEN = Optional::empty;

    /** What to tell an agent that is not taken in; empty if it is. */
    Optional<Refusal> refusal();

    /**
     * Whether the agent of the pod with this UID may attach without a certificate. Asked once for each stream. False for a pod whose agent can
     * get a certificate, and for a pod that is not known yet: its agent is told to come back after a few seconds.
     */
    default boolean acceptsPlainText(String uid) {
        return true;
    }
}

package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.Detection;

/**
 * The timeouts of a group with {@code fusebox-run}, where a false alarm restarts every command. docs/guides/tuning.md
 * explains them. {@code fusebox-run --members} has a copy, which {@code BuiltInProfileTest} compares with these.
 */
public final class PatientTimeouts {
    /** For a pod without network. */
    public static final int SUSPICION_MILLISECONDS = 10_000;

    /** For a frozen pod of a job. */
    public static final int JOB_MILLISECONDS = 60_000;

    /** For a frozen pod of a server, whose requests fail until then. The command outlives an agent's stall of 15 s. */
    private static final int SERVER_MILLISECONDS = 20_000;

    private static final int DEFAULT_SUSPICION_MILLISECONDS = 250;
    private static final int DEFAULT_UNRESPONSIVE_MILLISECONDS = 2_000;

    private PatientTimeouts() {}

    /**
     * Replaces each timeout that the user has not chosen. The API server writes its defaults into every spec, so a value
     * that equals its default counts as unset.
     *
     * @param serves whether the group decides about its pods' readiness
     */
    public static Detection fillIn(Detection stored, boolean serves) {
        Detection.Builder patient = stored.toBuilder();
        if (stored.getUnresponsiveTimeoutMilliseconds() == DEFAULT_UNRESPONSIVE_MILLISECONDS) {
            patient.setUnresponsiveTimeoutMilliseconds(serves ? SERVER_MILLISECONDS : JOB_MILLISECONDS);
        }
        if (stored.getSuspicionTimeoutMilliseconds() == DEFAULT_SUSPICION_MILLISECONDS) {
            // A frozen pod gets the longer of both timeouts, so this one must not exceed what the user chose for it.
            patient.setSuspicionTimeoutMilliseconds(Math.clamp(
                    patient.getUnresponsiveTimeoutMilliseconds(),
                    DEFAULT_SUSPICION_MILLISECONDS,
                    SUSPICION_MILLISECONDS));
            // When this timeout is absent, it follows the suspicion timeout, and a killed pod would be noticed late.
            patient.setRefusedTimeoutMilliseconds(stored.getRefusedTimeoutMilliseconds());
        }
        return patient.build();
    }
}

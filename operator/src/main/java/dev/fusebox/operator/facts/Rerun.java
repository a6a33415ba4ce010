package dev.fusebox.operator.facts;

import java.util.List;

/**
 * What a restart of a pod's containers costs, and how the last one has gone.
 *
 * @param runsInit whether it has init containers, apart from sidecars
 * @param livenessSeconds the time in which the kubelet kills a container that hangs; 0 without a liveness probe
 * @param initFails whether an init container has failed, and has not completed since
 * @param unreadySinceRestart whether its containers have not been ready since their last restart in place
 * @param otherRestarts the restart counts of the containers beside the application's, apart from sidecars
 */
public record Rerun(
        boolean runsInit,
        long livenessSeconds,
        boolean initFails,
        boolean unreadySinceRestart,
        List<Integer> otherRestarts) {
    /** A pod with one container, and neither an init container nor a liveness probe. */
    public static final Rerun PLAIN = new Rerun(false, 0, false, false, List.of());

    /** Returns what is left of it when the pod runs, and nothing is known of its past. */
    Rerun withoutPast() {
        return new Rerun(runsInit, 0, false, false, List.of());
    }
}

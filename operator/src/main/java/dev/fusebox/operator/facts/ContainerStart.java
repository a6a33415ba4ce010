package dev.fusebox.operator.facts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How far the kubelet has got with the latest start of a pod. Of several containers, it describes the one that is furthest
 * behind.
 *
 * @param since when the pod began to prepare, or its container to run; by the node's clock
 * @param probeSeconds the time that the container's startup probe allows; 0 if it has none
 * @param outlastedProbe whether the previous run ended without having started, when that time was up
 * @param ready whether a disruption budget may count the pod: its condition Ready is not False
 * @param lostReadiness whether the pod has been ready in this run of the container, and is not now
 * @param untilReady the time from when the pod began to prepare until it last became ready; empty while it is not ready
 * @param readiness the most that a readiness probe of one of its containers shows
 */
public record ContainerStart(
        Stage stage,
        Optional<Instant> since,
        int probeSeconds,
        boolean outlastedProbe,
        boolean ready,
        boolean lostReadiness,
        Optional<Duration> untilReady,
        Readiness readiness,
        Rerun rerun) {
    /** The kubelet's times have whole seconds, and it takes a moment to see a change. */
    public static final Duration SLACK = Duration.ofSeconds(2);

    /** No wait for a server to load its model lasts longer. The largest models need about 45 minutes. */
    public static final Duration LONGEST_LOAD = Duration.ofHours(1);

    /** A container without a startup probe that runs and is ready. */
    public static final ContainerStart STARTED =
            new ContainerStart(Stage.STARTED, Optional.empty(), 0, false, true, false, Optional.empty());

    /** Creates the start of a pod with one container, whose only probe is a startup probe. */
    public ContainerStart(
            Stage stage,
            Optional<Instant> since,
            int probeSeconds,
            boolean outlastedProbe,
            boolean ready,
            boolean lostReadiness,
            Optional<Duration> untilReady) {
        this(
                stage,
                since,
                probeSeconds,
                outlastedProbe,
                ready,
                lostReadiness,
                untilReady,
                Readiness.UNPROBED,
                Rerun.PLAIN);
    }

    /** Returns the start of a pod with the same containers that runs and is ready. */
    ContainerStart finished() {
        return new ContainerStart(
                Stage.STARTED,
                Optional.empty(),
                0,
                false,
                true,
                false,
                Optional.empty(),
                Readiness.UNPROBED,
                rerun.withoutPast());
    }

    /** What it shows that a pod is ready, from the least to the most. */
    public enum Readiness {
        /** Only that its containers run. */
        UNPROBED,
        /** That a port is open, as it also is in a frozen pod. */
        LISTENS,
        /** That a request or a command gets its answer. */
        ANSWERS
    }

    /** The stages of a start. */
    public enum Stage {
        /** The pod is new or restarts in place: it is scheduled, pulls images, or runs its init containers. */
        PREPARING,
        /** The container runs, and its startup probe has not passed yet. */
        PROBING,
        /** The container runs, and has passed its startup probe if it has one. */
        STARTED,
        /** The container or an init container has crashed or cannot be created, and the kubelet tries again. */
        DOWN;

        /** Returns whether the application's container runs. */
        public boolean runs() {
            return this == PROBING || this == STARTED;
        }
    }
}

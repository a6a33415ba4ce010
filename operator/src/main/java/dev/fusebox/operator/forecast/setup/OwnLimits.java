package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Protection.Outcome;
import java.util.List;

/**
 * What wears out in the workload itself over a long job: its limit on failures, and a Job's back-off. The forecast
 * names both, because Fusebox can reset neither. Where pods differ, the worst one counts. Pure.
 *
 * @param failuresLeft how many more failed pods or killed containers the workload survives
 * @param delaySeconds how long its controller waits at least before it replaces a pod
 * @param sharesDelay whether each lost pod doubles that delay for all pods
 */
public record OwnLimits(long failuresLeft, long delaySeconds, boolean sharesDelay) {
    /** A limit of this size is meant as none. */
    private static final long UNLIMITED = 1_000_000;

    private static final long FIRST_DELAY_SECONDS = 10;

    public static OwnLimits of(List<PodFact> pods) {
        List<NewPodRules> rules =
                pods.stream().map(pod -> pod.command().rules().newPod()).toList();
        long left = rules.stream().mapToLong(NewPodRules::failuresLeft).min().orElseThrow();
        long restarts =
                pods.stream().mapToLong(pod -> pod.containers().restarts()).sum();
        return new OwnLimits(
                left >= UNLIMITED ? UNLIMITED : Math.max(0, left - restarts),
                rules.stream().mapToLong(NewPodRules::delaySeconds).max().orElseThrow(),
                rules.stream().anyMatch(NewPodRules::sharesDelay));
    }

    /** Adds to a restart after a crash how many of the faults that end a container the workload survives. */
    public Consequence withFailures(Consequence crash) {
        if (crash.outcome() != Outcome.RESTART || failuresLeft == UNLIMITED) {
            return crash;
        }
        return crash.and(
                failuresLeft <= 1
                        ? "The workload survives " + (failuresLeft == 0 ? "no" : "one more")
                                + " killed container, refused pod or hand-over."
                        : "The workload survives " + failuresLeft
                                + " more killed containers, refused pods or hand-overs.");
    }

    /** Adds to the promise of a new pod the back-off that has grown or will grow, with its remedy. */
    public Consequence withDelay(Consequence lost) {
        if (lost.outcome() != Outcome.REPLACE || (!sharesDelay && delaySeconds <= FIRST_DELAY_SECONDS)) {
            return lost;
        }
        return lost.then(new Consequence(
                Outcome.REPLACE,
                "The Job's back-off of at least " + delaySeconds + " s comes first, and grows up to 10 minutes.",
                sharesDelay
                        ? "Set backoffLimitPerIndex, with maxFailedIndexes: 0 and restartPolicy: Never."
                        : "Use a JobSet. Before Kubernetes 1.36, give its Job only backoffLimit: 0."));
    }
}

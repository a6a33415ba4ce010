package dev.fusebox.operator.facts;

import java.util.List;

/**
 * A PodDisruptionBudget with its status.
 *
 * @param selector selects all pods if it is empty
 * @param allowsDisruption whether it would let a ready pod go now
 * @param hasEnoughReady whether as many pods are ready as it demands
 * @param broken whether Kubernetes cannot count its pods, as for maxUnavailable under a Job
 * @param releasesUnready whether it has {@code unhealthyPodEvictionPolicy: AlwaysAllow}
 */
public record DisruptionBudget(
        String name,
        List<LabelRequirement> selector,
        int desiredHealthy,
        int expectedPods,
        boolean allowsDisruption,
        boolean hasEnoughReady,
        boolean broken,
        boolean releasesUnready) {

    /** Returns whether it can do without that pod, which is ready by itself. It has stopped counting a marked one. */
    public boolean spares(PodFact pod) {
        return pod.mark().isPresent() ? hasEnoughReady : allowsDisruption;
    }

    public boolean selects(PodFact pod) {
        return selector.stream().allMatch(requirement -> requirement.matches(pod.labels()));
    }
}

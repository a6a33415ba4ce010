package dev.fusebox.operator.status;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Removes the condition Ready from a group that stays without pods. Helm and Flux wait while Ready is False or Unknown,
 * and {@code kubectl wait} returns when it is True. Only its absence lets the first two finish while the third waits for
 * pods.
 */
public final class EmptyGroup {
    /** Time for a workload that was applied with the group to create its pods, so that Helm waits for them. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private EmptyGroup() {}

    /** Returns when Ready is to be removed from these conditions; empty if it stays or is gone already. */
    public static Optional<Instant> readyEndsAt(List<Condition> conditions) {
        return withoutPods(conditions, ConditionReason.READY)
                .flatMap(ready -> withoutPods(conditions, ConditionReason.MEMBERS_INJECTED))
                .map(injected -> Instant.parse(injected.getLastTransitionTime()).plus(GRACE));
    }

    static List<Condition> settle(List<Condition> conditions, Instant now) {
        boolean ended =
                readyEndsAt(conditions).filter(end -> !now.isBefore(end)).isPresent();
        return conditions.stream()
                .filter(condition -> !ended || !condition.getType().equals(ConditionReason.READY))
                .toList();
    }

    private static Optional<Condition> withoutPods(List<Condition> conditions, String type) {
        return conditions.stream()
                .filter(c -> c.getType().equals(type) && ConditionReason.NO_PODS_SELECTED.equals(c.getReason()))
                .findFirst();
    }
}

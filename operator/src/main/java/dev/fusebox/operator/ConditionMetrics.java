package dev.fusebox.operator;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.kubernetes.GroupSync;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.status.InvalidSpec;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.api.model.Condition;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The gauges of the groups' conditions. The stall of an invalid group comes from its stored status, because the hub has
 * that group with an earlier spec, or not at all.
 *
 * @param states the groups of the hub
 * @param cached the stored groups, which a follower has too
 */
record ConditionMetrics(
        Supplier<List<GroupState>> states, Supplier<Stream<FailureGroup>> cached, BooleanSupplier hasTerm) {
    void register(PrometheusRegistry registry) {
        GaugeWithCallback.builder()
                .name("fusebox_failuregroup_condition")
                .help("The group's conditions: 1 True, 0 False, -1 Unknown.")
                .labelNames("namespace", "group", "condition")
                .callback(this::conditions)
                .register(registry);
        GaugeWithCallback.builder()
                .name("fusebox_failuregroup_stalled")
                .help("1, with the reason and message of the condition Stalled. Absent unless that is True.")
                .labelNames("namespace", "group", "reason", "message")
                .callback(this::stalls)
                .register(registry);
        GaugeWithCallback.builder()
                .name("fusebox_failuregroup_budget_exhausted")
                .help("1 while maxActions is used up, and repairs wait for a resume. Absent otherwise.")
                .labelNames("namespace", "group")
                .callback(gauge -> states.get().stream()
                        .filter(group -> group.remediation().against().contains(Reason.BUDGET_EXHAUSTED))
                        .forEach(group -> gauge.call(1, namespace(group.key()), name(group.key()))))
                .register(registry);
        GaugeWithCallback.builder()
                .name("fusebox_failuregroup_slowdown_ratio")
                .help("A job's time per step or collective, divided by the usual. Absent unless it has become slower.")
                .labelNames("namespace", "group")
                .callback(gauge -> states.get().stream()
                        .filter(group -> !group.selected().isEmpty())
                        .forEach(group -> group.pace()
                                .ratio()
                                .ifPresent(ratio -> gauge.call(ratio, namespace(group.key()), name(group.key())))))
                .register(registry);
    }

    private void conditions(GaugeWithCallback.Callback gauge) {
        Map<String, Map<String, Integer>> byGroup = new HashMap<>();
        states.get().forEach(group -> byGroup.put(group.key(), new HashMap<>(StatusComposer.conditions(group))));
        invalid()
                .forEach((key, stalled) ->
                        byGroup.computeIfAbsent(key, _ -> new HashMap<>()).put(stalled.getType(), 1));
        byGroup.forEach((key, conditions) ->
                conditions.forEach((type, value) -> gauge.call(value, namespace(key), name(key), type)));
    }

    private void stalls(GaugeWithCallback.Callback gauge) {
        Map<String, Condition> invalid = invalid();
        invalid.forEach(
                (key, stalled) -> gauge.call(1, namespace(key), name(key), stalled.getReason(), stalled.getMessage()));
        for (GroupState group : states.get()) {
            String key = group.key();
            group.remediation()
                    .stall()
                    .filter(stall -> !invalid.containsKey(key))
                    .ifPresent(stall -> gauge.call(
                            1,
                            namespace(key),
                            name(key),
                            Reason.camelCase(stall.kind().name()),
                            stall.message()));
        }
    }

    /** Returns the condition Stalled of each invalid group, by its key. */
    private Map<String, Condition> invalid() {
        Map<String, Condition> found = new HashMap<>();
        if (hasTerm.getAsBoolean()) {
            cached.get()
                    .forEach(group -> Optional.ofNullable(group.getStatus())
                            .flatMap(InvalidSpec::stalled)
                            .ifPresent(stalled -> found.put(GroupSync.key(group), stalled)));
        }
        return found;
    }

    private static String namespace(String key) {
        return key.substring(0, key.indexOf('/'));
    }

    private static String name(String key) {
        return key.substring(key.indexOf('/') + 1);
    }
}

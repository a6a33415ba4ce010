package dev.fusebox.operator.workload.sync;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.RemediationSpec;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.status.EndedGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Gives the hub a namespace's PodDisruptionBudgets, for the forecasts of the groups that may evict. Not thread-safe. */
final class BudgetFeed {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String namespace;
    private final CachedRead<List<DisruptionBudget>> budgets;
    private final Consumer<HubInput> hub;
    private Set<String> servedUids = Set.of();
    private long readNanos;

    BudgetFeed(NamespaceApi api, Consumer<HubInput> hub) {
        this.namespace = api.namespace();
        this.budgets = new CachedRead<>(api::budgets);
        this.hub = hub;
    }

    /** Reads the budgets if a group is new, or the period is over. */
    void pass(List<FailureGroup> groups, long nowNanos) {
        boolean due = nowNanos - readNanos >= PERIOD_NANOS;
        Map<String, String> names = groups.stream()
                .filter(BudgetFeed::mayEvict)
                .collect(Collectors.toMap(
                        group -> group.getMetadata().getUid(),
                        group -> group.getMetadata().getName()));
        budgets.expire();
        names.forEach((uid, name) -> {
            if (due || !servedUids.contains(uid)) {
                hub.accept(new HubInput.BudgetsRead(
                        namespace + "/" + name, uid, budgets.get().found()));
            }
        });
        readNanos = due || servedUids.isEmpty() ? nowNanos : readNanos;
        servedUids = names.keySet();
    }

    private static boolean mayEvict(FailureGroup group) {
        return !EndedGroup.is(group)
                && Optional.ofNullable(group.getSpec())
                        .map(spec -> spec.remediation)
                        .filter(remediation -> remediation.mode == RemediationSpec.Mode.Enforce)
                        .isPresent();
    }
}

package dev.fusebox.operator.kubernetes.readers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.operator.facts.DisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;

/** Reads PodDisruptionBudgets. Pure. */
public final class BudgetReader {
    private static final int MAX_BUDGETS = 500;

    private BudgetReader() {}

    /** Returns the request that lists a namespace's budgets. */
    public static String path(String namespace) {
        return "/apis/policy/v1/namespaces/" + namespace + "/poddisruptionbudgets?limit=" + MAX_BUDGETS;
    }

    /** Returns the budgets in the answer to that request; empty if the namespace has too many. */
    public static Optional<List<DisruptionBudget>> ofWholeList(JsonNode list) {
        return Optional.of(budgets(list))
                .filter(all -> list.at("/metadata/continue").asText().isEmpty());
    }

    /** Returns the budgets of a list. One without a selector applies to no pod, and is left out. */
    public static List<DisruptionBudget> budgets(JsonNode list) {
        return list.path("items")
                .valueStream()
                .filter(item -> item.path("spec").hasNonNull("selector"))
                .map(BudgetReader::budget)
                .toList();
    }

    private static DisruptionBudget budget(JsonNode item) {
        // Like the Eviction API, Fusebox trusts no status that is older than the spec.
        boolean current = item.at("/status/observedGeneration").asLong()
                >= item.at("/metadata/generation").asLong();
        return new DisruptionBudget(
                item.at("/metadata/name").asText(),
                SpecReader.selector(
                        Serialization.jsonMapper().convertValue(item.at("/spec/selector"), PodSelector.class)),
                item.at("/status/desiredHealthy").asInt(),
                item.at("/status/expectedPods").asInt(),
                current && item.at("/status/disruptionsAllowed").asInt() > 0,
                current
                        && item.at("/status/currentHealthy").asInt()
                                >= item.at("/status/desiredHealthy").asInt(),
                item.at("/status/conditions").findValuesAsText("reason").contains("SyncFailed"),
                item.at("/spec/unhealthyPodEvictionPolicy").asText().equals("AlwaysAllow"));
    }
}

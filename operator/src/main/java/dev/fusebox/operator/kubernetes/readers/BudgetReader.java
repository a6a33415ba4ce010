package dev.fusebox.operator.kubernetes.readers;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.PodSelector;
import dev.fusebox.operator.roster.DisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;

/** Reads PodDisruptionBudgets. Pure. */
public final class BudgetReader {
    private BudgetReader() {}

    /** Returns the budgets of a list. One without a selector applies to no pod, and is left out. */
    public static List<DisruptionBudget> budgets(JsonNode list) {
        return list.path("items")
                .valueStream()
                .filter(item -> item.path("spec").hasNonNull("selector"))
                .map(BudgetReader::budget)
                .toList();
    }

    private static DisruptionBudget budget(JsonNode item) {
        return new DisruptionBudget(
                item.at("/metadata/name").asText(),
                SpecReader.selector(
                        Serialization.jsonMapper().convertValue(item.at("/spec/selector"), PodSelector.class)),
                item.at("/status/desiredHealthy").asInt(),
                item.at("/status/expectedPods").asInt(),
                item.at("/status/disruptionsAllowed").asInt() > 0,
                item.at("/status/conditions").findValuesAsText("reason").contains("SyncFailed"),
                item.at("/spec/unhealthyPodEvictionPolicy").asText().equals("AlwaysAllow"));
    }
}

package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.DisruptionBudget;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class BudgetReaderTest {
    @Test
    void budgetWhoseStatusIsOlderThanItsSpecAllowsNoDisruption() {
        JsonNode list = Serialization.unmarshal("""
                items:
                - {metadata: {generation: 2}, spec: {selector: {}}, status: {observedGeneration: 2, disruptionsAllowed: 1}}
                - {metadata: {generation: 3}, spec: {selector: {}}, status: {observedGeneration: 2, disruptionsAllowed: 1}}
                """, JsonNode.class);

        assertThat(BudgetReader.budgets(list))
                .extracting(DisruptionBudget::allowsDisruption)
                .containsExactly(true, false);
    }
}

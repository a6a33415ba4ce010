package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An action that the API server refuses costs no budget, and the status says what refuses it. */
class RefusedActionsTest extends Scenario {
    private static final String ONE_ACTION = ",'maxActions':1";

    @Test
    void forbiddenCordonLeavesTheBudgetToTheEviction() {
        SimGroup group = start(BOTH + ONE_ACTION);
        world.api.forbidden.add(node.path + "?");
        node.powerOff();
        expectAfter(90, "evicted m0");
        assertThat(group.status().at("/repairs/actions").findValuesAsText("action"))
                .containsExactly("Evict");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                EVICT + "| /eviction | evicted m0",
                "'podAction':'Delete' | /pods/m0? | deleted m0",
                "'podAction':'None','nodeAction':'Taint' | /nodes/n0? | held n0",
                FENCE + "| /fences | held n0"
            })
    void actionThatMeetsAFailingWebhookIsNotRecordedAndComesOnceTheWebhookWorks(
            String remediation, String path, String action) {
        SimGroup group = start(remediation + ONE_ACTION);
        world.api.failingWebhooks.add(path);
        node.powerOff();
        expectAfter(80);
        assertThat(group.status().at("/repairs/actions")).isEmpty();
        assertThat(group.reason("RemediationAllowed")).isEqualTo("AdmissionRefused");
        assertThat(group.reason("Stalled")).isEqualTo("NotStalled");
        world.api.failingWebhooks.clear();
        expectAfter(35, action);
    }
}

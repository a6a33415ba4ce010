package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroup;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class RemovedPausesTest {
    private static FailureGroup group(String pauses, String annotations) {
        return Serialization.unmarshal(
                "metadata: {annotations: {%s}}\nspec: {remediation: {pauseRequests: [%s]}}"
                        .formatted(annotations, pauses),
                FailureGroup.class);
    }

    @Test
    void repairPauseRemovedByAnApplyEmitsAWarning() {
        assertThat(RemovedPauses.between(group("incident", ""), group("", ""))).hasValueSatisfying(event -> {
            assertThat(event.warning()).isTrue();
            assertThat(event.message()).endsWith("incident");
        });
    }

    @Test
    void explicitResumeOrARemainingRepairPauseEmitsNoWarning() {
        assertThat(RemovedPauses.between(group("a", ""), group("", "fusebox.dev/unpaused: now")))
                .isEmpty();
        assertThat(RemovedPauses.between(group("a", ""), group("", "fusebox.dev/resume: now")))
                .isEmpty();
        assertThat(RemovedPauses.between(group("a, b", ""), group("b", ""))).isEmpty();
        assertThat(RemovedPauses.between(group("", ""), group("", ""))).isEmpty();
    }
}

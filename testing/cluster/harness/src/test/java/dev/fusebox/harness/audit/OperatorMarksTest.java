package dev.fusebox.harness.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Test;

class OperatorMarksTest {
    @Test
    void auditOfAnObjectListsOnlyAnnotationsFinalizersAndTaintsSetByTheOperator() throws JsonProcessingException {
        assertThat(OperatorMarks.on(new ObjectMapper().readTree("""
                        {"metadata": {
                          "annotations": {"fusebox.dev/cordoned-by": "a/b/1", "fusebox.dev/resume": "1", "example.org/note": "x"},
                          "finalizers": ["fusebox.dev/undo-cordons", "foregroundDeletion"]},
                         "spec": {"taints": [{"key": "fusebox.dev/failed"}, {"key": "node.kubernetes.io/unreachable"}]}}""")))
                .containsExactly(
                        "annotation fusebox.dev/cordoned-by",
                        "finalizer fusebox.dev/undo-cordons",
                        "taint fusebox.dev/failed");
    }

    @Test
    void avoidedNodeWithARecordHasNoOperatorMarks() throws JsonProcessingException {
        assertThat(OperatorMarks.on(new ObjectMapper().readTree("""
                        {"metadata": {"annotations": {"fusebox.dev/cordoned-by": "a/b/avoid.taint", "fusebox.dev/record": "[]"}},
                         "spec": {"taints": [{"key": "fusebox.dev/unreachable", "effect": "PreferNoSchedule"}]}}"""))).isEmpty();
    }

    @Test
    void objectWithEmptyMetadataHasNoOperatorMarks() throws JsonProcessingException {
        assertThat(OperatorMarks.on(new ObjectMapper().readTree("{\"metadata\": {}}")))
                .isEmpty();
    }
}

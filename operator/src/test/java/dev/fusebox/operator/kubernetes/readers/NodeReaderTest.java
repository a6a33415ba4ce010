package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeReaderTest {
    private static NodeFact node(String metadata, String spec, String conditions) {
        return NodeReader.fact(Serialization.unmarshal("""
                apiVersion: v1
                kind: Node
                metadata: {name: n1, uid: u%s}
                spec: {%s}
                status: {conditions: [%s]}
                """.formatted(metadata, spec, conditions), Node.class));
    }

    @Test
    void healthyNodeIsReadAsReadyWithItsZoneAndNoOtherFlag() {
        assertThat(node(", labels: {topology.kubernetes.io/zone: z1}", "", "{type: Ready, status: 'True'}"))
                .isEqualTo(new NodeFact(
                        "n1",
                        "u",
                        "z1",
                        ConditionStatus.TRUE,
                        false,
                        false,
                        false,
                        false,
                        false,
                        "",
                        new NodeStanding(":", Map.of(), Set.of(), NodeRecord.EMPTY, true, NodeStanding.Avoidance.NONE),
                        Set.of("Ready=True"),
                        NodeFact.Closure.NONE));
    }

    @Test
    void nodeWithAMissingOrUnknownReadyConditionIsReadAsUnknown() {
        assertThat(node("", "", "").ready()).isEqualTo(ConditionStatus.UNKNOWN);
        assertThat(node("", "", "{type: Ready, status: Unknown}").ready()).isEqualTo(ConditionStatus.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"})
    void nodeWithAControlPlaneOrMasterLabelIsReadAsControlPlane(String label) {
        assertThat(node(", labels: {" + label + ": ''}", "", "").controlPlane()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node.kubernetes.io/out-of-service",
                "medik8s.io/drain",
                "medik8s.io/remediation",
                "remediation.medik8s.io/self-node-remediation",
                "karpenter.sh/disrupted",
                "ToBeDeletedByClusterAutoscaler"
            })
    void nodeWithADrainOrRemediationTaintIsUnderMaintenance(String key) {
        assertThat(node("", "taints: [{key: " + key + ", effect: NoSchedule}]", "")
                        .maintenance())
                .isTrue();
    }

    @Test
    void softTaintOfAnAutoscalerIsNoMaintenance() {
        NodeFact node = node("", "taints: [{key: DeletionCandidateOfClusterAutoscaler, effect: PreferNoSchedule}]", "");
        assertThat(node.maintenance()).isFalse();
        assertThat(node.closure()).isEqualTo(NodeFact.Closure.NONE);
    }

    @Test
    void cordonedNodeIsUnschedulableButNotUnderMaintenance() {
        NodeFact node = node(
                "", "unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]", "");
        assertThat(node.unschedulable()).isTrue();
        assertThat(node.maintenance()).isFalse();
    }

    @Test
    void nodeIsUnderMaintenanceWhileVmEventScheduledIsTrue() {
        assertThat(node("", "", "{type: VMEventScheduled, status: 'True'}").maintenance())
                .isTrue();
        assertThat(node("", "", "{type: VMEventScheduled, status: 'False'}").maintenance())
                .isFalse();
    }

    @Test
    void nodeThatKuredIsRebootingIsUnderMaintenance() {
        assertThat(node(", annotations: {weave.works/kured-reboot-in-progress: '2026-01-01T00:00:00Z'}", "", "")
                        .maintenance())
                .isTrue();
    }

    @Test
    void nodeThatIsBeingDeletedIsUnderMaintenance() {
        assertThat(node(", deletionTimestamp: '2026-01-01T00:00:00Z'", "", "").maintenance())
                .isTrue();
    }

    @Test
    void nodeReaderReadsTheOptOutLabelAndTheCordonMarker() {
        NodeFact node = node(
                ", labels: {fusebox.dev/exclude-from-remediation: 'true'}, annotations: {fusebox.dev/cordoned-by: a-7}",
                "",
                "");
        assertThat(node.excluded()).isTrue();
        assertThat(node.marker()).isEqualTo("a-7");
    }
}

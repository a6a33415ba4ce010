package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord.Entry;
import dev.fusebox.operator.facts.NodeRecord.What;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandingReaderTest {
    private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

    /** The mark of a bad node, as release 0.5.0 writes it. */
    private static final String MARK = "ml/train/move-2-r-1.RepeatedFailure.1767225600.taint";

    private static NodeFact node(String annotations, String taints) {
        return NodeReader.fact(Serialization.unmarshal("""
                metadata: {name: n1, uid: u, annotations: {%s}}
                spec: {taints: [%s]}
                status: {nodeInfo: {bootID: 1f3a9c02-7d1e-4c55-9a10-3b2f6e8d4a77}}
                """.formatted(annotations, taints), Node.class));
    }

    private static String leftInBoot(String boot) {
        return NodeFact.RECORD
                + ": '[{\"at\":\"%s\",\"what\":\"Left\",\"group\":\"ml/train\",\"boot\":\"%s\"}]'".formatted(AT, boot);
    }

    private static String pool(String instanceType, String capacity) {
        return NodeReader.fact(Serialization.unmarshal("""
                        metadata: {name: n1, uid: u, labels: {node.kubernetes.io/instance-type: %s}}
                        status: {capacity: {%s}}
                        """.formatted(instanceType, capacity), Node.class))
                .standing()
                .pool();
    }

    @Test
    void nodeHasTheDevicesOfItsCapacity() {
        String node = "{metadata: {name: n1, uid: u}, status: {capacity: {nvidia.com/gpu: 8, rdma/hca: 1k, cpu: 96}}}";

        assertThat(NodeReader.fact(Serialization.unmarshal("---\n" + node, Node.class))
                        .standing()
                        .devices())
                .isEqualTo(Map.of("nvidia.com/gpu", 8L, "rdma/hca", 1_000L));
    }

    @Test
    void nodeWithoutSpecAndStatusHasNothingToStore() {
        NodeStanding standing = NodeReader.fact(Serialization.unmarshal("metadata: {name: n1, uid: u}", Node.class))
                .standing();

        assertThat(standing).usingRecursiveComparison().ignoringFields("pool").isEqualTo(NodeStanding.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {NodeFact.MARKER, NodeFact.WAS_BAD})
    void markOfAnEarlierReleaseIsAMoveThatHasYetToBeStored(String key) {
        NodeStanding standing = node(key + ": " + MARK, "").standing();

        assertThat(standing.record().entries()).containsExactly(new Entry(AT, What.LEFT, "ml/train", "1f3a9c02"));
        assertThat(standing.recordIsStored()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1f3a9c02, 1", "earlier, 0"})
    void markThatIsInTheRecordCountsOnlyInTheBootOfItsEntry(String boot, int timesLeft) {
        NodeStanding standing = node(NodeFact.MARKER + ": " + MARK + ", " + leftInBoot(boot), "")
                .standing();

        assertThat(standing.record().timesLeft()).isEqualTo(timesLeft);
        assertThat(standing.recordIsStored()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {NodeFact.RECORD + ": '[{'", NodeFact.RECORD + ": '[]'", NodeFact.WAS_BAD + ": damaged"})
    void damagedAnnotationCountsForNothingAndIsToBeRemoved(String annotation) {
        NodeStanding standing = node(annotation, "").standing();

        assertThat(standing.record().entries()).isEmpty();
        assertThat(standing.recordIsStored()).isFalse();
    }

    @Test
    void avoidedNodeIsNeitherClosedNorHeldAndIsClearedWithItsTaint() {
        String mark = NodeFact.MARKER + ": ml/train/avoid.taint";
        NodeFact avoided = node(mark, "{key: fusebox.dev/unreachable, value: 'true', effect: PreferNoSchedule}");

        assertThat(avoided.standing().avoidance()).isEqualTo(Avoidance.AVOIDED);
        assertThat(avoided.tainted()).isFalse();
        assertThat(avoided.marker()).isEmpty();
        assertThat(node(mark, "").standing().avoidance()).isEqualTo(Avoidance.CLEARED);
    }

    @Test
    void onlyTheNoScheduleTaintsOfOtherToolsAreKept() {
        String taints = "{key: a, value: b, effect: NoSchedule}, {key: c, effect: NoSchedule},"
                + " {key: d, effect: PreferNoSchedule}, {key: fusebox.dev/unreachable, effect: NoSchedule}";

        assertThat(node("", taints).standing().otherTaints()).containsExactlyInAnyOrder("a=b", "c=");
    }

    @Test
    void poolDependsOnTheInstanceTypeAndTheKindsOfDevicesButNotOnTheirNumber() {
        assertThat(pool("p5", "cpu: 192, nvidia.com/gpu: 8, rdma/ib: 1"))
                .isEqualTo(pool("p5", "rdma/ib: 1, nvidia.com/gpu: 7, hugepages-1Gi: 0"))
                .isNotEqualTo(pool("p4", "nvidia.com/gpu: 8, rdma/ib: 1"))
                .isNotEqualTo(pool("p5", "nvidia.com/gpu: 8"));
    }
}

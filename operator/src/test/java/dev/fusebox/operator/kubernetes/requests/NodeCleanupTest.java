package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After an uninstall, no node is avoided or has a record, and nothing else of a node has changed. */
class NodeCleanupTest {
    private static final String NODES = "/api/v1/nodes";
    private static final String RECORD = "fusebox.dev/record";
    private static final String WAS_BAD = "fusebox.dev/was-bad";
    private static final String AVOIDED = "ml/train/avoid.taint";
    private static final String CLOSED = "ml/train/id.taint";
    private static final String OF_ML = "{\"what\":\"Left\",\"group\":\"ml/train\"}";
    private static final String OF_SHOP = "{\"what\":\"Crash\",\"group\":\"shop/cart\"}";
    private static final Map<String, String> SOFT = Map.of("key", NodeFact.TAINT, "effect", "PreferNoSchedule");
    private static final Map<String, String> HARD = Map.of("key", NodeFact.TAINT, "effect", "NoSchedule");
    private static final Map<String, String> FOREIGN = Map.of("key", "example.com/spot", "effect", "PreferNoSchedule");

    private final TestingApi server;
    private final KubernetesClient client;

    NodeCleanupTest() throws IOException {
        server = new TestingApi();
        client = server.client();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private void put(String name, Map<String, String> annotations, List<Map<String, String>> taints) {
        Map<String, Object> node = Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Node",
                "metadata",
                Map.of("name", name, "annotations", annotations),
                "spec",
                Map.of("taints", taints));
        try {
            server.put(NODES + "/" + name, Serialization.asJson(node));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean clean(String... namespaces) {
        return new NodeCleanup(ApiRequests.of(client), Set.of(namespaces)).run();
    }

    private void assertNode(String name, Map<String, String> annotations, List<Map<String, String>> taints) {
        var node = server.get(NODES + "/" + name).orElseThrow();
        JsonNode json = Serialization.jsonMapper().valueToTree(node);
        assertThat(node.getMetadata().getAnnotations()).isEqualTo(annotations);
        assertThat(json.at("/spec/taints").toString()).isEqualTo(Serialization.asJson(taints));
    }

    @Test
    void avoidedNodeLosesItsTaintMarkAndRecordAndKeepsWhatOthersHaveWritten() {
        put("n1", Map.of(NodeFact.MARKER, AVOIDED, RECORD, "[" + OF_ML + "]", "a", "b"), List.of(FOREIGN, SOFT));

        assertThat(clean()).isTrue();

        assertNode("n1", Map.of("a", "b"), List.of(FOREIGN));
    }

    @Test
    void closedNodeStaysClosedAndLosesItsRecord() {
        put("n1", Map.of(NodeFact.MARKER, CLOSED, RECORD, "[" + OF_ML + "]"), List.of(HARD));

        assertThat(clean()).isTrue();

        assertNode("n1", Map.of(NodeFact.MARKER, CLOSED), List.of(HARD));
    }

    @Test
    void taintWithoutMarkDamagedRecordAndMarkOfAnEarlierReleaseAreRemoved() {
        put("n1", Map.of(RECORD, "[{", WAS_BAD, CLOSED), List.of(SOFT));

        assertThat(clean()).isTrue();

        assertNode("n1", Map.of(), List.of());
    }

    @Test
    void releaseWithWatchedNamespacesLeavesWhatAnotherReleaseHasWritten() {
        String both = "[" + OF_ML + "," + OF_SHOP + "]";
        put("n1", Map.of(NodeFact.MARKER, AVOIDED, RECORD, both, WAS_BAD, CLOSED), List.of(SOFT));
        put("n2", Map.of(NodeFact.MARKER, "shop/cart/avoid.taint", RECORD, "[" + OF_SHOP + "]"), List.of(SOFT));

        assertThat(clean("shop")).isTrue();

        assertNode("n1", Map.of(NodeFact.MARKER, AVOIDED, RECORD, "[" + OF_ML + "]", WAS_BAD, CLOSED), List.of(SOFT));
        assertNode("n2", Map.of(), List.of());
    }

    @Test
    void taintThatAnotherToolAddsDuringTheCleanupIsKept() {
        Map<String, String> mark = Map.of(NodeFact.MARKER, AVOIDED);
        put("n1", mark, List.of(SOFT));
        server.meanwhile.put("patch " + NODES + "/n1", () -> put("n1", mark, List.of(SOFT, FOREIGN)));

        assertThat(clean()).isTrue();

        assertNode("n1", Map.of(), List.of(FOREIGN));
    }

    @Test
    void largeClusterIsReadInPagesAndOnlyMarkedNodesAreWritten() {
        for (int i = 100; i < 350; i++) {
            put("n" + i, Map.of(), List.of(FOREIGN));
        }
        put("n350", Map.of(NodeFact.MARKER, AVOIDED), List.of(SOFT));

        assertThat(clean()).isTrue();

        assertThat(server.largestPage).isEqualTo(100);
        assertThat(server.requests).filteredOn(each -> each.startsWith("patch")).hasSize(1);
        assertNode("n350", Map.of(), List.of());
    }

    @Test
    void refusedPatchFailsTheCleanupAfterTheOtherNodesAreCleaned() {
        put("n1", Map.of(), List.of(SOFT));
        put("n2", Map.of(), List.of(SOFT));
        server.forbidden.add("patch " + NODES + "/n1");

        assertThat(clean()).isFalse();

        assertNode("n2", Map.of(), List.of());
    }

    @Test
    void refusedListFailsTheCleanup() {
        server.forbidden.add("list " + NODES);

        assertThat(clean()).isFalse();
    }
}

package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.ReleaseRule;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.proto.v1.OrderResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes are changed only as they were seen; cordons and taints are taken back only where the marker is ours. */
class CordonTest {
    private static final String MARKER = "shop/cart/intent-1";
    private static final String TEMPLATE = "fence.example/v1/FenceTemplate/fence";

    private static final String NODE = "/api/v1/nodes/n1";
    private static final String FENCES = "/apis/fence.example/v1/namespaces/system/fences";

    private final ApiServerModel server = new ApiServerModel();
    private String leader = "a";

    CordonTest() {
        server.post(
                "/api/v1/nodes",
                Map.of(
                        "metadata",
                        Map.of("name", "n1"),
                        "status",
                        Map.of("conditions", List.of(Map.of("type", "Ready", "status", "True")))));
        server.post(FENCES.replace("fences", "fencetemplates"), Map.of("metadata", Map.of("name", "fence")));
    }

    private KubernetesApi api(String name) {
        return new KubernetesApi(
                server, "system", name, () -> new Read.Found<>(name.equals(leader)), () -> Instant.EPOCH);
    }

    private Read<NodeFact> node() {
        return api("a").node("n1");
    }

    private Answer close(boolean taints, String uid, String version) {
        return api("a").act(
                        new Action(taints ? Action.Kind.TAINT : Action.Kind.CORDON, "n1", uid, "n1"),
                        version,
                        new NodeMark("shop/cart", "intent-1", taints, ""));
    }

    private Result undo(String name) {
        return undo(name, node().found().orElseThrow());
    }

    private Result undo(String name, NodeFact planned) {
        return new RepairWorker(
                        api(name),
                        (pod, id, why) -> OrderResult.Outcome.OUTCOME_UNSPECIFIED,
                        () -> new Moment(0, Instant.EPOCH, true, 0))
                .run(new Task.Release(
                        "shop/cart", planned, new ReleaseRule(30, 0, false), false, Optional.empty(), false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cordonOrTaintConflictsIfTheNodesUidOrVersionChanged(boolean taints) {
        String uid = node().found().orElseThrow().uid();
        String version = node().version();
        assertThat(close(taints, uid, "1")).isEqualTo(Answer.CONFLICT);
        assertThat(close(taints, "another", version)).isEqualTo(Answer.CONFLICT);
        assertThat(api("a").release("n1", uid, "1", false, NodeRecord.EMPTY)).isEqualTo(Answer.CONFLICT);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(close(taints, uid, version)).isEqualTo(Answer.DONE);
        assertThat(node().found().orElseThrow().marker()).isEqualTo(taints ? MARKER + ".taint" : MARKER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheCurrentLeaderRemovesAnEarlierLeadersCordonOrTaint(boolean taints) {
        close(taints, node().found().orElseThrow().uid(), node().version());
        leader = "b";
        assertThat(undo("a")).isEqualTo(Result.blocked(Reason.NOT_LEADING));
        assertThat(undo("b")).isEqualTo(Result.DONE);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isFalse();
    }

    @Test
    void nodeStaysCordonedIfItsMarkerChangedAfterTheReleaseWasPlanned() {
        close(false, node().found().orElseThrow().uid(), node().version());
        NodeFact planned = node().found().orElseThrow();
        server.patch(
                NODE,
                ApiRequests.MERGE_PATCH,
                Map.of("metadata", Map.of("annotations", Map.of(NodeFact.MARKER, "shop/other/7"))));
        assertThat(undo("a", planned)).isEqualTo(Result.blocked(Reason.READ_NOT_FRESH));
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    @Test
    void handingANodeOverRemovesFuseboxsMarkerButKeepsTheCordon() {
        close(false, node().found().orElseThrow().uid(), node().version());
        assertThat(api("a").release("n1", node().found().orElseThrow().uid(), node().version(), true, NodeRecord.EMPTY))
                .isEqualTo(Answer.DONE);
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    private Answer release() {
        return api("a").release("n1", node().found().orElseThrow().uid(), node().version(), false, NodeRecord.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({
        // Earlier releases wrote a taint's mark like a cordon's.
        "shop/cart/1,       false, false",
        "shop/cart/1,       true,  true",
        "shop/cart/1.taint, true,  true",
        "shop/cart/1.taint, false, true"
    })
    void releaseLiftsACordonOnlyIfNeitherMarkNorNodeShowsATaint(String mark, boolean tainted, boolean cordonStays) {
        List<?> taints = tainted ? List.of(Map.of("key", NodeFact.TAINT)) : List.of();
        server.patch(
                NODE,
                ApiRequests.MERGE_PATCH,
                Map.of(
                        "metadata", Map.of("annotations", Map.of(NodeFact.MARKER, mark)),
                        "spec", Map.of("unschedulable", true, "taints", taints)));
        assertThat(release()).isEqualTo(Answer.DONE);
        assertThat(node().found().orElseThrow())
                .extracting(NodeFact::marker, NodeFact::tainted, NodeFact::unschedulable)
                .containsExactly("", false, cordonStays);
    }

    private Answer remediate(String id) {
        Action action = new Action(
                Action.Kind.REMEDIATION_TEMPLATE,
                "n1",
                node().found().orElseThrow().uid(),
                "n1");
        return api("a").act(action, node().version(), new NodeMark("shop/cart", id, false, TEMPLATE));
    }

    @Test
    void releasingANodeDeletesItsRemediationObjectButKeepsAForeignCordon() {
        assertThat(remediate("i-1")).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1").found()).contains("i-1");
        assertThat(remediate("i-2")).as("there is one").isEqualTo(Answer.CONFLICT);
        server.patch(NODE, ApiRequests.MERGE_PATCH, Map.of("spec", Map.of("unschedulable", true)));
        assertThat(release()).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1")).isEqualTo(new Read.Absent<>());
        assertThat(node().found().orElseThrow().marker()).isEmpty();
        assertThat(node().found().orElseThrow().unschedulable()).isTrue();
    }

    @Test
    void releasingANodeKeepsARemediationObjectThatFuseboxDidNotCreate() {
        server.post(FENCES, Map.of("metadata", Map.of("name", "n1")));
        assertThat(remediate("i-1")).isEqualTo(Answer.CONFLICT);
        assertThat(release()).isEqualTo(Answer.DONE);
        assertThat(api("a").remediation(TEMPLATE, "n1").found()).contains("");
    }

    @Test
    void savingTheRepairHistoryFailsIfAnOldCrdPrunesTheField() {
        ApiRequests pruning = (method, path, type, body) -> new ApiRequests.Reply(200, ApiServerModel.parse("{}"));
        assertThat(StoredHistory.save(pruning, "shop/cart", new RepairHistory("0", List.of(), false), "1"))
                .isEqualTo(Answer.ABSENT);
    }
}

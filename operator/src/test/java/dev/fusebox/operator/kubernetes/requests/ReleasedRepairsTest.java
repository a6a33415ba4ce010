package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.Recording;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi.GroupNow;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.RepairHistory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The budgets, marks and records that the repairs of each release have left on the API server. */
class ReleasedRepairsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:10:00Z");

    /** In the recordings of jobs, a pod has left this node after repeated failures. */
    private static final String BAD_NODE = "n0";

    private final ApiServerModel server = new ApiServerModel();
    private final KubernetesApi api =
            new KubernetesApi(server, "fusebox-system", "test", () -> new Read.Found<>(true), () -> NOW);

    static List<Recording> withLedger() throws IOException {
        return Recording.all().stream().filter(one -> !one.isSince("0.2.0")).toList();
    }

    static List<Recording> withMarkOfRemediation() throws IOException {
        return Recording.since("0.1.0");
    }

    static List<Recording> withRepairs() throws IOException {
        return Recording.since("0.2.0");
    }

    static List<Recording> withBadNodes() throws IOException {
        return Recording.since("0.4.0");
    }

    static List<Recording> withRecords() throws IOException {
        return Recording.since("0.6.0");
    }

    /** Stores the scenario's objects, and returns the key of its group. */
    private String restore(Recording recording, String scenario) {
        recording.objects(scenario).forEach(server::insert);
        JsonNode metadata = recording.group(scenario).path("metadata");
        return metadata.path("namespace").asText() + "/" + metadata.path("name").asText();
    }

    private GroupNow group(String key) {
        return api.group(key).found().orElseThrow();
    }

    private NodeFact node(String name) {
        return api.node(name).found().orElseThrow();
    }

    private NodeFact markedNode() {
        List<NodeFact> marked = server.paths().stream()
                .filter(path -> path.startsWith("/api/v1/nodes/"))
                .map(path -> node(path.substring(path.lastIndexOf('/') + 1)))
                .filter(node -> !node.marker().isEmpty())
                .toList();
        assertThat(marked).hasSize(1);
        return marked.getFirst();
    }

    private NodeFact release(NodeFact node) {
        assertThat(api.release(node.name(), node.uid(), api.node(node.name()).version(), false, node.record()))
                .isEqualTo(Answer.DONE);
        return node(node.name());
    }

    /** Writes the history into the status, as a leader does, and returns what the next leader reads. */
    private RepairHistory saved(String key, RepairHistory history) {
        GroupSpec spec = group(key).spec().orElseThrow();
        assertThat(api.saveHistory(
                        key, history.current(spec, NOW), api.group(key).version()))
                .isEqualTo(Answer.DONE);
        return group(key).history().orElseThrow();
    }

    private RepairHistory migratedLedger(Recording recording, String scenario) {
        String key = restore(recording, scenario);
        assertThat(group(key).history()).isEmpty();
        return saved(key, api.migratedHistory(group(key).spec().orElseThrow()).orElseThrow());
    }

    @ParameterizedTest
    @MethodSource("withLedger")
    void ledgersActionsMoveIntoTheStatusWithTheirAges(Recording recording) {
        RepairHistory history = migratedLedger(recording, "service-cordon");

        assertThat(history.actions()).extracting(RepairHistory.Entry::at).containsExactly(NOW, NOW.minusSeconds(60));
        assertThat(history.exhausted()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("withLedger")
    void budgetThatTheLedgerShowsAsSpentStaysSpent(Recording recording) {
        assertThat(migratedLedger(recording, "service-taint").exhausted()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("withRepairs")
    void spentBudgetInTheStatusSurvivesTheNextWrite(Recording recording) {
        String key = restore(recording, "service-cordon");

        RepairHistory history = saved(key, group(key).history().orElseThrow());

        assertThat(history.exhausted()).isTrue();
        assertThat(history.actions()).extracting(RepairHistory.Entry::action).containsExactly("Cordon", "Evict");
        assertThat(server.stored(StoredHistory.path(key)).at("/status/repairs"))
                .isEqualTo(recording.group("service-cordon").at("/status/repairs"));
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.operator.Recording#all")
    void cordonOfEachReleaseIsKnownAndUndone(Recording recording) {
        String key = restore(recording, "service-cordon");
        NodeFact node = markedNode();

        assertThat(node.unschedulable()).isTrue();
        assertThat(NodeMark.parse(node.marker()).map(NodeMark::group)).contains(key);
        assertThat(release(node)).returns(false, NodeFact::unschedulable).returns("", NodeFact::marker);
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.operator.Recording#all")
    void taintOfEachReleaseIsKnownAndUndone(Recording recording) {
        String key = restore(recording, "service-taint");
        NodeFact node = markedNode();

        assertThat(node.tainted()).isTrue();
        assertThat(NodeMark.parse(node.marker()).map(NodeMark::group)).contains(key);
        assertThat(release(node)).returns(false, NodeFact::tainted).returns("", NodeFact::marker);
    }

    @ParameterizedTest
    @MethodSource("withMarkOfRemediation")
    void remediationOfEachReleaseIsKnownAndItsObjectIsDeleted(Recording recording) {
        restore(recording, "service-template");
        NodeFact node = markedNode();
        NodeMark mark = NodeMark.parse(node.marker()).orElseThrow();

        assertThat(api.remediation(mark.template(), node.name()).found()).contains(mark.id());
        assertThat(release(node).marker()).isEmpty();
        assertThat(api.remediation(mark.template(), node.name())).isInstanceOf(Read.Absent.class);
    }

    @ParameterizedTest
    @MethodSource("withBadNodes")
    void badNodeKeepsItsHoldAndItsMoveStaysInTheGroupsHistory(Recording recording) {
        String key = restore(recording, "job-interrupted");
        NodeFact node = node(BAD_NODE);
        BadNodeMark mark = BadNodeMark.of(node).orElseThrow();

        assertThat(node.tainted()).isTrue();
        assertThat(mark).returns(key, BadNodeMark::group).returns(Duration.ofHours(1), BadNodeMark::hold);
        assertThat(node.record().leftAndUnproved().map(NodeRecord.Entry::at)).contains(mark.since());
        assertThat(group(key).history().orElseThrow().actions())
                .anyMatch(action -> action.removal().equals(Optional.of(mark.move())));
    }

    /** Releases before 0.6.0 kept the move in the annotation {@code fusebox.dev/was-bad}. */
    @ParameterizedTest
    @MethodSource("withBadNodes")
    void reopenedNodeRemembersTheMoveAfterItsRecordIsWritten(Recording recording) {
        String key = restore(recording, "job-recovered");
        NodeFact node = node(BAD_NODE);

        assertThat(api.writeRecord(node, api.node(BAD_NODE).version(), node.record(), Optional.empty()))
                .isEqualTo(Answer.DONE);

        assertThat(node(BAD_NODE).record()).isEqualTo(node.record()).returns(1, NodeRecord::timesLeft);
        assertThat(node.record().leftAndUnproved().map(NodeRecord.Entry::group)).contains(key);
        assertThat(server.stored("/api/v1/nodes/" + BAD_NODE).findValues(NodeFact.WAS_BAD))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("withRecords")
    void avoidedNodeKeepsEveryEntryOfItsRecord(Recording recording) {
        restore(recording, "job-recovered");

        assertThat(node(BAD_NODE).standing().avoidance()).isEqualTo(NodeStanding.Avoidance.AVOIDED);
        assertThat(node(BAD_NODE).record().entries())
                .extracting(NodeRecord.Entry::what, NodeRecord.Entry::group)
                .containsExactly(
                        tuple(NodeRecord.What.LEFT, "job/job"),
                        tuple(NodeRecord.What.CRASH, "job/job"),
                        tuple(NodeRecord.What.BROKEN_LINK, "job/job"));
    }
}

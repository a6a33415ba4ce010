package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubEffect;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.OperatorMessage;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the operator does with a group that a later release or its CRD has written, in virtual time. */
class UnknownValuesTest {
    private static final String ENFORCE = "remediation: {mode: Enforce}";
    private static final long TICK_NANOS = 200_000_000L;
    private static final int ROUNDS = 150;

    /** The messages to agents, except those that every agent gets when it attaches. */
    private final List<OperatorMessage> sent = new ArrayList<>();

    private Moment now = new Moment(0, Instant.EPOCH, true, 0);
    private final Hub hub = new Hub(Grants.DEFAULT, now, effect -> {
        assertThat(effect).isNotInstanceOf(HubEffect.Defect.class);
        if (effect instanceof HubEffect.Send(var push)
                && !push.message().hasExitAnswerOffer()
                && !push.message().hasReadiness()) {
            sent.add(push.message());
        }
    });
    private final GroupSync sync = new GroupSync(hub, input -> hub.receive(input, now));

    @BeforeEach
    void leadWithTwoAgents() {
        hub.receive(new HubInput.RoleChanged(true), now);
        for (String uid : List.of("p1", "p2")) {
            Pod pod = Serialization.unmarshal("""
                    metadata: {name: %1$s, namespace: shop, uid: %1$s, labels: {app: cart}}
                    spec: {nodeName: n1, containers: [{name: fusebox-agent}]}
                    status: {phase: Running, podIP: 10.0.0.1}
                    """.formatted(uid), Pod.class);
            hub.receive(new HubInput.PodChanged(PodReader.fact(pod)), now);
            hub.receive(
                    new HubInput.AgentAttached(
                            AgentHello.newBuilder().setMember(uid).build()),
                    now);
        }
    }

    private static String yaml(String spec, String status) {
        return """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {namespace: shop, name: cart, uid: u, generation: 1}
                spec: {selector: {matchLabels: {app: cart}}, %s}
                status: %s
                """.formatted(spec, status);
    }

    private static FailureGroup group(String spec, String status) {
        return Serialization.unmarshal(yaml(spec, status), FailureGroup.class);
    }

    /** Reconciles for 30 s, storing each status as the API server would. Returns the last one, as JSON. */
    private String settle(String spec, String status) {
        String stored = status;
        for (int round = 0; round < ROUNDS; round++) {
            FailureGroup group = group(spec, stored);
            stored = sync.sync(group, now.nanos(), now.wall())
                    .map(next ->
                            Serialization.asJson(GroupSync.document(group, next).getStatus()))
                    .orElse(stored);
            now = new Moment(now.nanos() + TICK_NANOS, now.wall().plusNanos(TICK_NANOS), true, 0);
            hub.advance(now);
        }
        return stored;
    }

    private static JsonNode tree(String text) {
        return Serialization.unmarshal(text, JsonNode.class);
    }

    private static Condition stalled(String status) {
        return group("", status).getStatus().conditions.stream()
                .filter(condition -> condition.getType().equals("Stalled"))
                .findFirst()
                .orElseThrow();
    }

    private List<RemediationPolicy.Mode> modes() {
        return hub.all().stream()
                .map(state -> state.remediation().policy().mode())
                .toList();
    }

    private static KubernetesApi apiThatAnswers(JsonNode body) {
        ApiRequests requests = (method, path, type, sentBody) -> new ApiRequests.Reply(200, body);
        return new KubernetesApi(requests, "system", "test", () -> new Read.Found<>(true), () -> Instant.EPOCH);
    }

    @Test
    void unknownFateStallsTheGroupWithAMessageThatNamesFieldAndValue() {
        Condition stalled = stalled(settle("fate: Hibernate", "{}"));
        assertThat(stalled.getStatus()).isEqualTo("True");
        assertThat(stalled.getReason()).isEqualTo("UnknownValue");
        assertThat(stalled.getMessage()).contains("spec.fate is \"Hibernate\"");
    }

    @Test
    void groupWithAnUnknownFateGetsAnEpochThatNotifiesAndForbidsRestarts() {
        String status = settle(
                "fate: Hibernate, detection: {hang: {burnAfterSeconds: 9, burnWhenAllWaitAfterSeconds: 9}}, " + ENFORCE,
                "{}");
        assertThat(tree(status).path("epoch").asInt()).isEqualTo(1);
        assertThat(sent).hasSize(2).extracting(OperatorMessage::getRoster).allSatisfy(roster -> {
            assertThat(roster.getFate()).isEqualTo(Fate.NOTIFY);
            assertThat(roster.getRestartRule().getAllowed()).isFalse();
            assertThat(roster.getDetection().getHangBurnAfterSeconds()).isZero();
            assertThat(roster.getDetection().getHangBurnWhenAllWaitAfterSeconds())
                    .isZero();
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"minMembers: 2000 | {}", "minMembers: 2 | {epoch: 4, fuse: Smouldering}"})
    void newLeaderSendsAgentsNothingWhenAnUnknownValueIsNotAboutRepairs(String spec, String status) {
        assertThat(stalled(settle(spec, status)).getReason()).isEqualTo("UnknownValue");
        assertThat(sent).isEmpty();
    }

    @Test
    void runningGroupKeepsItsLastSpecWithoutRepairsUntilTheUnknownValueIsCorrected() {
        String status = settle(ENFORCE, "{}");
        assertThat(modes()).containsExactly(RemediationPolicy.Mode.ENFORCE);

        status = settle("minMembers: 2000, " + ENFORCE, status);
        assertThat(modes()).containsExactly(RemediationPolicy.Mode.OBSERVE);
        assertThat(hub.all()).extracting(GroupState::minMembers).containsExactly(2);
        assertThat(sent).allMatch(OperatorMessage::hasRoster, "no member is dismissed");
        assertThat(sent.getLast().getRoster().getRestartRule().getAllowed()).isFalse();

        status = settle(ENFORCE, status);
        assertThat(modes()).containsExactly(RemediationPolicy.Mode.ENFORCE);
        assertThat(stalled(status).getReason()).isNotEqualTo("UnknownValue");
    }

    @Test
    void unknownFuseIsNotOverwrittenByALeaderThatHoldsTheGroup() {
        settle(ENFORCE, "{}");
        JsonNode status = tree(settle(ENFORCE, "{epoch: 7, fuse: Smouldering}"));
        assertThat(status.path("fuse").asText()).isEqualTo("Smouldering");
        assertThat(status.path("epoch").asInt()).isEqualTo(7);
    }

    @Test
    void reportedGroupNeedsNoFurtherStatusWrite() {
        FailureGroup group = group("", settle("", "{epoch: 7, fuse: Smouldering, later: 1}"));
        FailureGroupStatus next = sync.sync(group, now.nanos(), now.wall()).orElseThrow();
        assertThat(GroupSync.hasStatus(group, next)).isTrue();
    }

    @Test
    void statusWriteKeepsTheFieldsOfALaterRelease() {
        JsonNode status = tree(settle("reform: Manual", """
                {epoch: 3, fuse: Burnt, later: {a: [1]}, timeLost: {seconds: 5, later: 2},
                  incidents: [{id: 3-1, epoch: 3, cause: c, later: 3}, {id: 2-1, epoch: 2, cause: c, later: 4}]}"""));
        assertThat(status.at("/members/selected").asInt()).isEqualTo(2);
        assertThat(List.of("/later/a/0", "/timeLost/later", "/incidents/0/later", "/incidents/1/later"))
                .map(path -> status.at(path).asInt())
                .containsExactly(1, 2, 3, 4);
    }

    @Test
    void statusWriteLeavesUnreadableRepairsToTheirOwnFieldManager() {
        FailureGroup group = group("", "{repairs: {exhausted: Partly}}");
        FailureGroupStatus next = sync.sync(group, now.nanos(), now.wall()).orElseThrow();
        JsonNode document = tree(Serialization.asJson(GroupSync.document(group, next)));
        assertThat(document.path("status").has("repairs")).isFalse();
        assertThat(document.has("spec")).isFalse();
    }

    @Test
    void eachUnknownValueGetsOneEvent() {
        String first = settle("fate: Hibernate", "{}");
        String second = settle("fate: Migrate", first);
        assertThat(StatusTrigger.eventsBetween(group("", "{}"), group("", first)))
                .containsExactly(
                        new GroupEvent(true, "UnknownValue", stalled(first).getMessage()));
        assertThat(StatusTrigger.eventsBetween(group("", first), group("", first)))
                .isEmpty();
        assertThat(StatusTrigger.eventsBetween(group("", first), group("", second)))
                .hasSize(1);
    }

    @Test
    void pauseBesideAnUnknownValueIsNotReportedAsRemoved() {
        FailureGroup paused = group("remediation: {pauseRequests: [upgrade]}", "{}");
        FailureGroup unknown = group("remediation: {pauseRequests: [upgrade], mode: Ask}", "{}");
        assertThat(StatusTrigger.eventsBetween(paused, unknown)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"later: 1 | {later: 1} | true", "fate: Hibernate | {} | false", "later: 1 | {fuse: Hot} | false"})
    void workerGetsASpecToActOnOnlyIfTheGroupHasNoUnknownValue(String spec, String status, boolean mayAct) {
        Optional<GroupSpec> read = apiThatAnswers(tree(yaml(spec + ", " + ENFORCE, status)))
                .group("shop/cart")
                .found()
                .orElseThrow()
                .spec();
        assertThat(read.isPresent()).isEqualTo(mayAct);
    }

    @Test
    void ledgerWithUnknownFieldsIsStillRead() {
        String ledger = """
                {"version": 1, "later": 1, "groups": [{"key": "u", "agesNanos": [1, 2], "later": {}}]}""";
        JsonNode map = Serialization.jsonMapper().valueToTree(Map.of("data", Map.of("ledger.json", ledger)));
        assertThat(apiThatAnswers(map)
                        .migratedHistory(SpecReader.spec(group("", "{}")))
                        .orElseThrow()
                        .actions())
                .hasSize(2);
    }
}

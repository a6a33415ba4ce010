package dev.fusebox.operator.kubernetes.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.FenceStatus;
import dev.fusebox.api.v1alpha1.HangStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.ProblemStatus;
import dev.fusebox.api.v1alpha1.ProtectionStatus;
import dev.fusebox.api.v1alpha1.RunTimeStatus;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixedReplicasTest {
    private final TestingApi api = new TestingApi();
    private final KubernetesClient client =
            api.client().adapt(NamespacedKubernetesClient.class).inNamespace("own");
    private final MixedReplicas replicas = new MixedReplicas();

    MixedReplicasTest() throws IOException {}

    @AfterEach
    void stop() {
        client.close();
        api.close();
    }

    @Test
    void processesAreWrittenOnlyWhileAllLiveReplicasRunOneImage() throws IOException {
        replica("a", "operator:0.3.0", "Running");
        assertThat(writesProcessesAt(0)).isTrue();
        replica("b", "operator:0.2.0", "Pending");
        assertThat(writesProcessesAt(10)).isFalse();
        replica("b", "operator:0.2.0", "Failed");
        assertThat(writesProcessesAt(19)).as("from the previous answer").isFalse();
        assertThat(writesProcessesAt(20)).isTrue();
    }

    @Test
    void processesAreLeftOutIfTheReplicasCannotBeListed() throws IOException {
        replica("a", "operator:0.3.0", "Running");
        api.close();

        assertThat(writesProcessesAt(0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"operator:0.2.0, 0.3.0", "operator:own-tag, 0.2.0", "operator:0.1.0, 0.1.0"})
    void olderReplicaGetsNoNewerFieldEvenIfItIsStored(String image, String chart) throws IOException {
        replica("a", "operator:0.3.0", "Running");
        replica("b", image, "Running", chart);
        FailureGroupStatus status = withHistory();

        FailureGroupStatus written = replicas.protect(status, Optional.of(status), client, 0);

        assertThat(Serialization.asJson(written))
                .isEqualTo("{\"suspects\":[],\"incidents\":[{\"id\":\"1-1\"}],\"conditions\":[]}");
        assertThat(status).usingRecursiveComparison().isEqualTo(withHistory());
    }

    @Test
    void upgradeToALaterReleaseKeepsStoredHistoryButBeginsNone() throws IOException {
        replica("a", "operator:0.3.0", "Running");
        replica("b", "10.0.2.1:5000/operator:0.10.0", "Running", "0.10.0");
        FailureGroupStatus status = withHistory();

        assertThat(replicas.protect(status, Optional.of(status), client, 0)).isSameAs(status);
        assertThat(replicas.protect(status, Optional.empty(), client, 0).runTime)
                .isNull();
    }

    @Test
    void latestFieldsWaitForTheLastReplicaOfThePreviousRelease() throws IOException {
        replica("a", "operator:0.4.0", "Running", "0.4.0");
        replica("b", "operator:0.3.0", "Running");

        assertThatOnlyTheLatestFieldsAreLeftOut();
    }

    @Test
    void definitionOfThePreviousReleaseCostsNoHistory() {
        replicas.writeFailed(new IOException(".status.timeLost.hangs: field not declared in schema"), 0);

        assertThatOnlyTheLatestFieldsAreLeftOut();
    }

    private void assertThatOnlyTheLatestFieldsAreLeftOut() {
        FailureGroupStatus status = Serialization.unmarshal("""
                {"runTime": {"seconds": 1}, "hang": {"since": "noon", "seconds": 2},
                 "timeLost": {"seconds": 3, "measuredInterruptions": 1, "remainder": {}, "hangs": {},
                              "ongoing": {"awaitsProgress": true}}}
                """, FailureGroupStatus.class);

        FailureGroupStatus written = replicas.protect(status, Optional.of(withHistory()), client, 0);

        assertThat(Serialization.asJson(List.of(written.runTime, written.hang, written.timeLost)))
                .isEqualTo("[{'seconds':1},{'pods':[]},{'seconds':3,'ongoing':{}}]".replace('\'', '"'));
    }

    @Test
    void fenceIsWrittenOnlyWhileAllReplicasRunOneImageAndTheDefinitionHasIt() throws IOException {
        FailureGroupStatus status = withHistory();
        status.fence = new FenceStatus();
        status.protection = new ProtectionStatus();
        replica("a", "operator:0.5.0", "Running", "0.5.0");
        assertThat(replicas.protect(status, Optional.of(status), client, 0)).isSameAs(status);

        replicas.writeFailed(new IOException(".status.fence: field not declared in schema"), 0);
        FailureGroupStatus underOlderDefinition = replicas.protect(status, Optional.of(status), client, 0);
        replica("b", "operator:0.4.0", "Running", "0.4.0");
        FailureGroupStatus besideOlderReplica = new MixedReplicas().protect(status, Optional.of(status), client, 0);

        assertThat(List.of(underOlderDefinition, besideOlderReplica))
                .allMatch(written -> written.fence == null && written.protection != null);
    }

    @Test
    void firstVotesWaitForTheLastReplicaOfThePreviousRelease() throws IOException {
        replica("a", "operator:0.6.0", "Running", "0.6.0");
        replica("b", "operator:0.5.0", "Running", "0.5.0");
        FailureGroupStatus status = withVotes();

        assertThat(replicas.protect(status, Optional.of(withHistory()), client, 0))
                .usingRecursiveComparison()
                .isEqualTo(withHistory());
        replica("b", "operator:0.5.0", "Succeeded", "0.5.0");
        assertThat(replicas.protect(status, Optional.of(withHistory()), client, 10_000_000_000L))
                .isSameAs(status);
    }

    @Test
    void storedVotesOutlastAnUpgradeThatRemovesTheFence() throws IOException {
        replica("a", "operator:0.6.0", "Running", "0.6.0");
        replica("b", "operator:0.7.0", "Running", "0.7.0");
        FailureGroupStatus status = withVotes();
        status.fence = new FenceStatus();

        assertThat(replicas.protect(status, Optional.of(status), client, 0))
                .usingRecursiveComparison()
                .isEqualTo(withVotes());
    }

    @Test
    void burnBeforeAnyAnswerKeepsStoredVotesButBeginsNone() {
        FailureGroupStatus burnt = withVotes();
        burnt.fuse = FailureGroupStatus.FuseState.Burnt;
        burnt.fence = new FenceStatus();
        FailureGroupStatus stored = withHistory();
        stored.fence = burnt.fence;

        FailureGroupStatus first = replicas.protect(burnt, Optional.of(stored), client, 0);
        FailureGroupStatus later = replicas.protect(burnt, Optional.of(withVotes()), client, 0);

        assertThat(first.incidents.getFirst().votes).isNull();
        assertThat(first.fence).isNotNull();
        assertThat(later.incidents.getFirst().votes).hasSize(1);
        assertThat(later.fence).isNull();
    }

    @ParameterizedTest
    @CsvSource({"[0].votes, true", "[id=\"1-1\"].votes, true", "[0].timeline, false", "[id=\"1-1\"].how, false"})
    void refusedFieldOfAnIncidentCostsOnlyItsReleaseAndLaterOnes(String field, boolean keepsEarlier) {
        FailureGroupStatus status = withVotes();
        status.protection = new ProtectionStatus();
        replicas.writeFailed(new IOException(".status.incidents" + field + ": field not declared in schema"), 0);

        FailureGroupStatus written = replicas.protect(status, Optional.of(status), client, 0);

        assertThat(written.incidents.getFirst().votes).isNull();
        assertThat(written.incidents.getFirst().timeline != null).isEqualTo(keepsEarlier);
        assertThat(written.protection != null).isEqualTo(keepsEarlier);
    }

    private static FailureGroupStatus withVotes() {
        FailureGroupStatus status = withHistory();
        status.incidents.getFirst().votes = List.of(new IncidentStatus.Vote());
        return status;
    }

    @Test
    void failedListKeepsStoredHistory() {
        api.close();
        FailureGroupStatus status = withHistory();

        assertThat(replicas.protect(status, Optional.of(status), client, 0)).isSameAs(status);
    }

    @Test
    void burnOfAGroupWithHistoryWaitsForNoRequest() {
        FailureGroupStatus burnt = withHistory();
        burnt.fuse = FailureGroupStatus.FuseState.Burnt;

        assertThat(replicas.protect(burnt, Optional.of(withHistory()), client, 0))
                .isSameAs(burnt);
        assertThat(api.requests).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"operator:0.3.0, 0.4.0, false", "operator:own-tag, 0.3.0, false", "operator:0.5.0, 0.5.0, true"})
    void replaceIsSupportedOnceNoOlderReplicaRuns(String image, String chart, boolean supported) throws IOException {
        AtomicLong nanos = new AtomicLong();
        FieldSupport support = FieldSupport.ofReplace(client, nanos::get);
        replica("a", "operator:0.4.0", "Running", "0.4.0");
        replica("b", image, "Running", chart);
        assertThat(support.isKnown()).contains(supported);
        replica("b", image, "Failed", chart);
        assertThat(support.isKnown()).as("from the previous answer").contains(supported);
        nanos.addAndGet(10_000_000_000L);
        assertThat(support.isKnown()).contains(true);
    }

    @ParameterizedTest
    @CsvSource({"0.5.0, true, false", "0.6.0, false, false", "0.6.0, true, true"})
    void progressLimitNeedsAllReplicasAndTheDefinition(String other, boolean defined, boolean known)
            throws IOException {
        replica("a", "operator:0.6.0", "Running", "0.6.0");
        replica("b", "operator:" + other, "Running", other);
        ObjectNode schema = EmbeddedCluster.crd().withObject("/spec/versions/0/schema/openAPIV3Schema");
        if (!defined) {
            schema.withObject("/properties/spec/properties/remediation/properties")
                    .remove("maxSecondsWithoutProgress");
        }
        Map<String, ?> components = Map.of("schemas", Map.of("dev.fusebox.v1alpha1.FailureGroup", schema));
        api.put(ServedSchema.PATH, Serialization.asJson(Map.of("metadata", Map.of(), "components", components)));

        assertThat(FieldSupport.ofProgressLimit(client, () -> 0).isKnown()).contains(known);
        assertThat(DefinitionCheck.missing(client)).as("what holds up a start").isEmpty();
    }

    @Test
    void supportOfReplaceIsUnknownIfTheReplicasCannotBeListed() {
        api.close();
        assertThat(FieldSupport.ofReplace(client, () -> 0).isKnown()).isEmpty();
    }

    private static FailureGroupStatus withHistory() {
        return Serialization.unmarshal("""
                {"runTime": {"seconds": 1},
                 "incidents": [{"id": "1-1", "how": "Killed", "members": [{"name": "a"}], "lastStep": 2,
                                "resumedStep": 1, "timeline": [{"event": "Recorded", "milliseconds": 0}]}]}
                """, FailureGroupStatus.class);
    }

    @Test
    void problemsAndProtectionAreWrittenOnlyOnceAllReplicasAreAlike() throws IOException {
        FailureGroupStatus status = new FailureGroupStatus();
        status.problems = List.of(new ProblemStatus());
        status.protection = new ProtectionStatus();
        FailureGroupStatus stored = new FailureGroupStatus();
        stored.runTime = new RunTimeStatus();
        replica("new", "operator:0.4.0", "Running", "0.4.0");
        replica("old", "operator:0.3.0", "Running");
        FailureGroupStatus written = replicas.protect(status, Optional.of(stored), client, 0);
        assertThat(written.problems).isNull();
        assertThat(written.protection).isNull();

        replica("old", "operator:0.3.0", "Succeeded");
        assertThat(replicas.protect(status, Optional.of(stored), client, 10_000_000_000L))
                .isSameAs(status);
    }

    private void replica(String name, String image, String phase) throws IOException {
        replica(name, image, phase, "0.3.0");
    }

    private void replica(String name, String image, String phase, String chart) throws IOException {
        api.put("/api/v1/namespaces/own/pods/" + name, """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: %s
                  namespace: own
                  labels: {app.kubernetes.io/name: fusebox-operator, app.kubernetes.io/version: "%s"}
                spec: {containers: [{name: proxy, image: proxy}, {name: operator, image: "%s"}]}
                status: {phase: %s}
                """.formatted(name, chart, image, phase));
    }

    private boolean writesProcessesAt(long seconds) {
        FailureGroupStatus status = new FailureGroupStatus();
        status.hang = new HangStatus();
        status.hang.processes = List.of(new HangStatus.HungProcess());
        return replicas.protect(status, Optional.empty(), client, seconds * 1_000_000_000L).hang.processes != null;
    }
}

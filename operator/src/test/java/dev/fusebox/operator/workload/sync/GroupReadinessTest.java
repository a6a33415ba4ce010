package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.SERVING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TERMINATING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.WITHOUT_AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupReadinessTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private static final String PARALLEL = "replicas: 2, podManagementPolicy: Parallel";

    private boolean hasReadinessAfter(int seconds) {
        ml.run(seconds);
        return "group".equals(ml.group().getMetadata().getAnnotations().get("fusebox.dev/readiness"));
    }

    @ParameterizedTest
    @CsvSource({"serving, true", "training, false", "custom, true"})
    void profileDecidesAboutReadiness(String profile, boolean readiness) {
        workloads.customProfile("readiness: true");
        workloads.statefulSet("db", PARALLEL, "fusebox.dev/group: " + profile).start(2);
        assertThat(hasReadinessAfter(10)).isEqualTo(readiness);
        assertThat(ml.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"extends: serving, true", "readiness: true, false", "'extends: serving, readiness: false', false"})
    void connectionsDecideOnlyUnderServing(String profile, boolean byConnections) {
        workloads.customProfile(profile);
        workloads.statefulSet("db", PARALLEL, "fusebox.dev/group: custom").start(2);
        ml.run(10);
        assertThat(SpecReader.spec(ml.group()).readinessByConnections()).isEqualTo(byConnections);
    }

    @Test
    void leaderReadyGetsAGroupWithoutReadiness() {
        ml.put("leaderworkersets", "serve", "spec: {replicas: 1, startupPolicy: LeaderReady}");
        workloads.replica(0, 3).start(1);
        assertThat(hasReadinessAfter(10)).isFalse();
        assertThat(ml.warning())
                .startsWith("ReadinessNotApplied LeaderWorkerSet/serve")
                .contains("LeaderReady");
    }

    @Test
    void orderedReadyGetsAGroupWithoutReadiness() {
        workloads
                .statefulSet("db", "replicas: 2, podManagementPolicy: OrderedReady", SERVING)
                .start(1);
        assertThat(hasReadinessAfter(10)).isFalse();
        assertThat(ml.warning()).contains("OrderedReady");
        assertThat(ml.gaps).extracting(WorkloadGap::kind).containsExactly(WorkloadGap.Kind.READINESS_NOT_APPLIED);
    }

    @Test
    void pyTorchJobGetsAGroupWithoutReadiness() {
        workloads.pyTorchJob(SERVING).start(4);
        assertThat(hasReadinessAfter(10)).isFalse();
    }

    @Test
    void readinessFollowsAGoverningServiceThatIsCreatedAndCorrectedLater() {
        workloads.statefulSet("db", PARALLEL, SERVING).start(2);
        assertThat(hasReadinessAfter(5)).isTrue();
        ml.put("services", "peers", "spec: {clusterIP: None}");
        assertThat(hasReadinessAfter(30)).isFalse();
        assertThat(ml.warning()).contains("Service peers", "publishNotReadyAddresses");
        ml.edit("services", "peers", "spec: {publishNotReadyAddresses: true}");
        assertThat(hasReadinessAfter(30)).isTrue();
    }

    @Test
    void unreadableServiceNeitherAddsNorRemovesReadiness() {
        ml.failures.put("GET services", 403);
        workloads.statefulSet("db", PARALLEL, SERVING).start(2);
        assertThat(hasReadinessAfter(10)).isFalse();
        ml.failures.clear();
        assertThat(hasReadinessAfter(30)).isTrue();
        ml.failures.put("GET services", 503);
        assertThat(hasReadinessAfter(600)).isTrue();
    }

    @Test
    void rollingUpdateThatAddsTheLabelGetsReadinessWithItsLastPod() {
        TestingWorkloads.Template updated =
                workloads.statefulSet("db", PARALLEL, SERVING).start(2);
        ml.editPods("db-0", WITHOUT_AGENT + "\nmetadata: {labels: {fusebox.dev/group: null}}");
        assertThat(hasReadinessAfter(10)).isFalse();
        ml.remove("pods", "db-0");
        updated.pod("db-0");
        assertThat(hasReadinessAfter(1)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Running, true", "Pending, false"})
    void rollingUpdateKeepsReadinessUnlessAnOldPodDoesNotRun(String phase, boolean readiness) {
        workloads
                .statefulSet("db", PARALLEL, SERVING + ", controller-revision-hash: new")
                .start(2);
        ml.edit("statefulsets", "db", "status: {updateRevision: new}");
        ml.editPods("db-0", "{metadata: {labels: {controller-revision-hash: old}}, status: {phase: " + phase + "}}");
        assertThat(hasReadinessAfter(10)).isEqualTo(readiness);
    }

    @Test
    void lastPodOfAWorkloadThatIsScaledDownStaysReady() {
        workloads.statefulSet("db", PARALLEL, SERVING).start(2);
        assertThat(hasReadinessAfter(10)).isTrue();
        ml.edit("statefulsets", "db", "spec: {replicas: 1}");
        ml.editPods("db-1", TERMINATING);
        assertThat(hasReadinessAfter(1)).isFalse();
    }

    @Test
    void switchingTheFeatureOffEndsReadiness() {
        workloads.statefulSet("db", PARALLEL, SERVING).start(2);
        assertThat(hasReadinessAfter(10)).isTrue();
        ml.restartOperator(false);
        assertThat(hasReadinessAfter(1)).isFalse();
    }
}

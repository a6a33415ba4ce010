package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.CUSTOM;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TERMINATING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.WorkloadState;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupRemovalTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private String groupUidAfter(int seconds) {
        ml.run(seconds);
        return ml.group().getMetadata().getUid();
    }

    @ParameterizedTest
    @ValueSource(strings = {TERMINATING, "metadata: {ownerReferences: null}"})
    void groupOutlivesItsDeletedJobUntilTheLastPodIsGone(String savingOrOrphaned) {
        workloads.train(TRAINING);
        String uid = groupUidAfter(3);
        ml.remove("jobs", "train");
        ml.editPods("train", savingOrOrphaned);
        ml.remove("pods", "train-0");
        assertThat(groupUidAfter(600)).isEqualTo(uid);
        ml.remove("pods", "train-1");
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void finishedJobKeepsItsGroupAtNoCostAndTakesItAlongWithoutTheOperator() {
        workloads.train(TRAINING);
        String uid = groupUidAfter(3);
        ml.editPods("train", "status: {phase: Succeeded}");
        ml.run(10);
        ml.requests.clear();
        assertThat(groupUidAfter(600)).isEqualTo(uid);
        assertThat(ml.requests).isEmpty();
        ml.remove("jobs", "train");
        assertThat(ml.groups()).isEmpty();
    }

    @Test
    void preemptedJobKeepsItsGroupWhichIsProtectedAgainWhenPodsReturn() {
        TestingWorkloads.Template job = workloads.train(TRAINING);
        String uid = groupUidAfter(3);
        ml.remove("pods", "train");
        ml.run(600);
        job.start(2);
        ml.run(1);
        ml.remove("jobs", "train");
        assertThat(groupUidAfter(60)).isEqualTo(uid);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupStaysWhenOnlyTheWatchSaysThatNoPodRuns(boolean listFails) {
        TestingWorkloads.Template job = workloads.train(TRAINING);
        String uid = groupUidAfter(3);
        ml.remove("pods", "train");
        ml.podWatchWorks = false;
        job.start(2);
        ml.remove("jobs", "train");
        if (listFails) {
            ml.failures.put("GET pods", 503);
        }
        assertThat(groupUidAfter(600)).isEqualTo(uid);
    }

    @Test
    void statefulSetThatIsCreatedAgainOverItsOrphansTakesOverTheirGroup() {
        workloads.statefulSet("db", "replicas: 2", TRAINING).start(2);
        String uid = groupUidAfter(3);
        Owner second = workloads.statefulSet("db", "replicas: 3", TRAINING).owner();
        ml.editPods(
                "db",
                "metadata: {ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true, uid: "
                        + second.uid() + "}]}");
        ml.run(3);
        ml.remove("pods", "db");
        assertThat(groupUidAfter(60)).isEqualTo(uid);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(3);
    }

    @Test
    void replicasBeyondTheLeaderWorkerSetsCountKeepTheirGroupsOnlyWhileTheyHavePods() {
        ml.put("leaderworkersets", "serve", "spec: {replicas: 1}");
        IntStream.range(0, 5).forEach(index -> workloads.replica(index, 3).start(3));
        ml.run(60);
        assertThat(ml.groups()).hasSize(5).allMatch(group -> ml.members(group).size() == 3);
        ml.remove("pods", "serve");
        ml.run(12);
        assertThat(ml.group().getMetadata().getName()).startsWith("serve-0-");
        ml.remove("leaderworkersets", "serve");
        assertThat(ml.groups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, Available, FINISHED", "2, Available, UNKNOWN", "1, UpdateInProgress, UNKNOWN"})
    void replicaHasFinishedAtItsFirstDeletionIfItWasScaledDown(int replicas, String condition, WorkloadState state) {
        ml.put("leaderworkersets", "serve", "spec: {replicas: 2}");
        workloads.replica(1, 2).start(2);
        ml.run(10);
        ml.edit("leaderworkersets", "serve", "spec: {replicas: " + replicas + "}");
        ml.edit("leaderworkersets", "serve", "status: {conditions: [{type: " + condition + ", status: 'True'}]}");
        ml.editPods("serve-1-0", TERMINATING);
        ml.run(1);
        assertThat(ml.states).containsExactly(state);
    }

    @Test
    void deletedStatefulSetHasFinishedUntilANewOneNeedsTheNamesOfItsPods() {
        workloads.statefulSet("db", "replicas: 2", TRAINING).start(2);
        ml.run(10);
        ml.remove("statefulsets", "db");
        ml.editPods("db", TERMINATING);
        ml.run(1);
        workloads.statefulSet("db", "replicas: 2", TRAINING);
        ml.run(20);
        assertThat(ml.states).containsExactly(WorkloadState.FINISHED, WorkloadState.REPLACED);
    }

    @Test
    void deletedJobHasFinishedAlsoIfANewOneHasItsName() {
        workloads.train(TRAINING);
        ml.run(10);
        workloads.job("train", "parallelism: 2", TRAINING);
        ml.editPods("train", TERMINATING);
        ml.run(1);
        assertThat(ml.states).containsExactly(WorkloadState.FINISHED);
    }

    @Test
    void replicaThatReturnsAfterAScaleDownGetsAGroupOfANewName() {
        ml.put("leaderworkersets", "serve", "spec: {replicas: 1}");
        workloads.replica(1, 2).start(2);
        ml.run(3);
        String name = ml.group().getMetadata().getName();
        ml.remove("pods", "serve");
        ml.run(12);
        workloads.replica(1, 2).start(2);
        ml.run(5);
        assertThat(ml.group().getMetadata().getName()).isNotEqualTo(name);
    }

    @Test
    void replicaThatIsRecreatedWithAnotherSizeKeepsItsGroup() {
        ml.put("leaderworkersets", "serve", "spec: {replicas: 1}");
        workloads.replica(0, 3).start(3);
        String uid = groupUidAfter(3);
        ml.editPods("serve", TERMINATING);
        workloads.replica(0, 5).pod("serve-0");
        assertThat(groupUidAfter(1)).isEqualTo(uid);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "Kim, 1"})
    void groupByGroupGoesAfterFiveIdleMinutesUnlessItIsPaused(String pauses, int left) {
        workloads.customProfile("groupBy: [run], size: 2");
        workloads.foreign("a", CUSTOM + ", run: a").start(2);
        String uid = groupUidAfter(3);
        ml.editGroup("spec: {remediation: {pauseRequests: [" + pauses + "]}}");
        ml.remove("pods", "a");
        assertThat(groupUidAfter(290)).isEqualTo(uid);
        ml.run(60);
        assertThat(ml.groups()).hasSize(left);
    }

    @Test
    void groupStaysWithItsPodsAndGoesWithItsJobWhenTheFeatureAndItsRightsAreOff() {
        workloads.train(TRAINING);
        String uid = groupUidAfter(3);
        ml.restartOperator(false);
        ml.requests.clear();
        workloads.job("later", "parallelism: 2", TRAINING).start(2);
        ml.remove("jobs", "train");
        assertThat(groupUidAfter(600)).isEqualTo(uid);
        ml.remove("pods", "train");
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.requests).containsExactly("GET pods", "PATCH failuregroups");
    }

    @Test
    void groupThatAPersonDeletesIsCreatedAgain() {
        workloads.train(TRAINING);
        String uid = groupUidAfter(60);
        ml.remove("failuregroups", "train");
        assertThat(groupUidAfter(3)).isNotEqualTo(uid);
    }

    @Test
    void nothingIsKeptOfAThousandJobsThatCameAndWent() {
        workloads.train(TRAINING);
        ml.run(10);
        int before = ml.operator.trackedCount();
        IntStream.range(0, 1_000)
                .forEach(i ->
                        workloads.job("job" + i, "parallelism: 2", TRAINING).start(2));
        ml.run(3);
        assertThat(ml.groups()).hasSize(1_001);
        ml.remove("jobs", "job");
        ml.remove("pods", "job");
        ml.run(12);
        assertThat(ml.operator.trackedCount()).isEqualTo(before);
        ml.remove("jobs", "train");
        ml.remove("pods", "train");
        ml.run(12);
        assertThat(ml.operator.trackedCount()).isZero();
        assertThat(ml.index.namespaces()).isEmpty();
    }
}

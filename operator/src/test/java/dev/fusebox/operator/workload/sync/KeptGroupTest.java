package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.CUSTOM;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TERMINATING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.UNATTENDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.status.EndedGroup;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeptGroupTest {
    private static final String FAILED = "status: {members: {selected: 0}, incidents: [{id: 1-1}]}";
    private static final String WITHOUT_INCIDENT = "status: {members: {selected: 0}}";

    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    @BeforeEach
    void grant() {
        ml.granted = true;
    }

    private List<FailureGroup> ended() {
        return ml.groups().stream().filter(EndedGroup::is).toList();
    }

    private List<FailureGroup> running() {
        return ml.groups().stream().filter(group -> !EndedGroup.is(group)).toList();
    }

    /** The workload's pods end, and the hub writes that status. */
    private void end(String pods, String status) {
        ml.run(4);
        ml.remove("pods", pods);
        running().forEach(group -> ml.edit("failuregroups", group.getMetadata().getName(), status));
    }

    private void failAndDelete(String job, String labels) {
        workloads.job(job, "parallelism: 2", labels).start(2);
        end(job, FAILED);
        ml.remove("jobs", job);
        ml.run(10);
    }

    @Test
    void unattendedGroupWithAnIncidentStaysForThreeDaysAtNoCost() {
        failAndDelete("train", UNATTENDED);
        assertThat(ended()).hasSize(1);
        assertThat(ml.group().getMetadata().getLabels()).containsKey(EndedGroup.KEY);
        assertThat(ml.group().getMetadata().getOwnerReferences()).isEmpty();
        assertThat(ml.group().getMetadata().getFinalizers()).isEmpty();

        ml.restartOperator(true);
        ml.requests.clear();
        ml.skip(Duration.ofDays(3).minusMinutes(1));
        ml.run(30);
        assertThat(ml.requests).isEmpty();
        ml.run(60);
        assertThat(ml.groups()).isEmpty();
    }

    @Test
    void groupWithoutAnIncidentGoesWithItsJob() {
        workloads.train(UNATTENDED);
        end("train", WITHOUT_INCIDENT);
        ml.run(10);
        ml.remove("jobs", "train");
        assertThat(ml.groups()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'extends: unattended', true, 1",
        "'extends: unattended', false, 0",
        "'extends: unattended, keepAfterEndSeconds: 0', true, 0",
        "'extends: training', true, 0",
        "'keepAfterEndSeconds: 60', false, 1"
    })
    void profileKeepsAGroupByItsOwnFieldOrByUnattendedInEffect(String spec, boolean granted, int kept) {
        ml.granted = granted;
        workloads.customProfile(spec);
        failAndDelete("train", CUSTOM);
        assertThat(ml.groups()).hasSize(kept);
    }

    @Test
    void groupUnderTrainingGoesWithItsJobDespiteAnIncident() {
        failAndDelete("train", TRAINING);
        assertThat(ml.groups()).isEmpty();
    }

    @Test
    void incidentThatIsWrittenLongAfterTheJobWasDeletedIsKept() {
        workloads.train(UNATTENDED);
        ml.run(4);
        ml.editGroup("status: {members: {selected: 2}}");
        ml.edit("jobs", "train", TERMINATING);
        ml.remove("pods", "train");
        ml.run(1);
        ml.remove("jobs", "train");
        ml.run(60);
        ml.editGroup(FAILED);
        ml.run(4);
        assertThat(ended()).hasSize(1);
    }

    @Test
    void groupWhoseStatusIsNeverWrittenStillGoes() {
        workloads.train(UNATTENDED);
        ml.run(4);
        ml.remove("pods", "train");
        ml.remove("jobs", "train");
        ml.run(180);
        assertThat(ml.groups()).isEmpty();
    }

    @Test
    void suspendedJobKeepsItsRunningGroupAndItsDaysCountFromItsDeletion() {
        TestingWorkloads.Template job = workloads.train(UNATTENDED);
        end("train", FAILED);
        ml.run(60);
        job.start(2);
        ml.run(10);
        assertThat(ml.members(ml.group())).hasSize(2);

        end("train", FAILED);
        ml.run(10);
        ml.skip(Duration.ofDays(10));
        ml.run(10);
        assertThat(running()).hasSize(1);
        ml.remove("jobs", "train");
        ml.run(600);
        assertThat(ended()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET jobs", "GET pods", "PATCH failuregroups"})
    void failedRequestNeitherEndsNorRemovesTheGroup(String request) {
        workloads.train(UNATTENDED);
        end("train", FAILED);
        ml.failures.put(request, 503);
        ml.remove("jobs", "train");
        ml.run(600);
        assertThat(running()).hasSize(1);
        ml.failures.clear();
        ml.run(60);
        assertThat(ended()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void newWorkloadWithTheSameLabelsGetsItsOwnGroupAtOnce(int secondsAfterDeletion) {
        workloads.pyTorchJob(UNATTENDED).start(4);
        end("train", FAILED);
        ml.run(10);
        ml.remove("pytorchjobs", "train");
        ml.run(secondsAfterDeletion);

        workloads.pyTorchJob(UNATTENDED).start(4);
        ml.run(4);
        assertThat(ended()).singleElement().matches(group -> ml.members(group).isEmpty());
        assertThat(running()).singleElement().matches(group -> ml.members(group).size() == 4);
        assertThat(ml.warnings()).noneMatch(warning -> warning.startsWith("Group"));
    }

    @Test
    void statefulSetThatIsCreatedAgainOverRunningPodsTakesOverTheirGroup() {
        workloads.statefulSet("db", "replicas: 2", UNATTENDED).start(2);
        ml.run(4);
        ml.editGroup("status: {members: {selected: 2}, incidents: [{id: 1-1}]}");
        workloads.statefulSet("db", "replicas: 2", UNATTENDED);
        ml.run(600);
        assertThat(ml.members(ml.group())).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "Kim, 0"})
    void groupByGroupEndsAfterFiveIdleMinutesUnlessItIsPaused(String pauses, int ended) {
        workloads.customProfile("groupBy: [run], size: 2, keepAfterEndSeconds: 3600");
        workloads.foreign("a", CUSTOM + ", run: a").start(2);
        end("a", FAILED);
        ml.editGroup("spec: {remediation: {pauseRequests: [" + pauses + "]}}");
        ml.run(290);
        assertThat(running()).hasSize(1);
        ml.run(60);
        assertThat(ended()).hasSize(ended);
    }

    @Test
    void oldestGroupsGoWhenANamespaceHasMoreThanFifty() {
        IntStream.range(10, 62).forEach(number -> failAndDelete("job" + (100 - number), UNATTENDED));
        assertThat(ended().stream().map(group -> group.getMetadata().getName().substring(0, 5)))
                .hasSize(50)
                .doesNotContain("job90", "job89");
    }

    @Test
    void endedGroupStillExpiresWithoutTheRightToDeleteIt() {
        failAndDelete("train", UNATTENDED);
        ml.restartOperator(false);
        ml.requests.clear();
        ml.skip(Duration.ofDays(3));
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.requests).doesNotContain("DELETE failuregroups");
    }

    @Test
    void endedGroupStaysForEverOnceItCountsAsHandWritten() {
        failAndDelete("train", UNATTENDED);
        ml.editGroup("metadata: {labels: {fusebox.dev/profile: null}}");
        ml.skip(Duration.ofDays(30));
        ml.run(10);
        assertThat(ended()).hasSize(1);
    }
}

package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.proto.v1.Detection;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrappedWorkloadTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private void wrap() {
        ml.editPods(
                "",
                "spec: {containers: [{name: main, command: [fusebox-run, --, train], env: [{name: FUSEBOX_RUN_OPTIONS}]}]}");
    }

    @Test
    void singlePodStepsAsideAfterTenSeconds() {
        workloads.job("train", "", TRAINING).start(1);
        wrap();
        ml.run(9);
        assertThat(ml.stepsAside("train-0")).isFalse();
        ml.run(1);
        assertThat(ml.stepsAside("train-0")).isTrue();
        assertThat(ml.warning()).contains("run as without the labels");
    }

    @ParameterizedTest
    @CsvSource({"Suspended, 2026-01-02T00:00:00Z", "FailureTarget, 2026-01-01T00:00:00Z"})
    void workloadBeginsWhenItIsCreatedOrLastResumed(String condition, Instant began) {
        workloads.train(TRAINING);
        ml.edit("jobs", "train", """
                metadata: {creationTimestamp: '2026-01-01T00:00:00Z'}
                status: {conditions: [{type: %s, status: 'False', lastTransitionTime: '2026-01-02T00:00:00Z'}]}
                """.formatted(condition));
        wrap();
        ml.run(5);
        assertThat(ml.rules("train-0").workloadBegan()).contains(began);
    }

    @Test
    void handWrittenGroupWinsOverTheAdapter() {
        workloads.job("train", "", TRAINING).start(1);
        wrap();
        ml.run(5);
        ml.put("failuregroups", "own", "spec: {selector: {matchLabels: {" + TRAINING + "}}}");
        ml.run(5);
        assertThat(ml.rules("train-0")).isEqualTo(RunRules.NONE);
    }

    @Test
    void singlePodWaitsWhileItsWorkloadCannotBeRead() {
        workloads.job("train", "", TRAINING).start(1);
        wrap();
        ml.failures.put("GET jobs", 503);
        ml.run(100);
        assertThat(ml.stepsAside("train-0")).isFalse();
        assertThat(ml.rules("train-0").noGroup().orElseThrow().why()).contains("cannot read the workload");
    }

    @Test
    void podWaitsWhileTheSizeOfItsGroupByIsUnknown() {
        workloads.customProfile("groupBy: [run]");
        workloads.foreign("own", TestingWorkloads.CUSTOM + ", run: a").start(1);
        wrap();
        ml.run(100);
        assertThat(ml.stepsAside("own-0")).isFalse();
        assertThat(ml.rules("own-0").noGroup().orElseThrow().why()).contains("size is unknown");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void podsOfAnUnknownKindStepAsideAfterAMinuteUnlessTheyNeedRanks(boolean aside) {
        workloads.foreign("own", TRAINING).start(2);
        wrap();
        ml.report("", !aside);
        ml.run(59);
        assertThat(ml.stepsAside("own-0")).isFalse();
        ml.run(1);
        assertThat(ml.stepsAside("own-0")).isEqualTo(aside);
        assertThat(ml.warning()).contains(aside ? "as without the labels" : "get their ranks from Fusebox");
    }

    @Test
    void podWithPeersWaitsWithoutAWarningUntilItsSupervisorHasReported() {
        workloads.foreign("own", TRAINING).start(3);
        wrap();
        ml.run(100);
        assertThat(ml.stepsAside("own-0")).isFalse();
        assertThat(ml.warnings()).isEmpty();

        ml.report("own-0", false);
        ml.run(1);
        assertThat(ml.stepsAside("own-0")).isTrue();
        assertThat(ml.stepsAside("own-1")).isFalse();
    }

    @Test
    void podThatNeedsItsRankStepsAsideOnceAllOthersHaveReportedThatTheyNeedNone() {
        workloads.foreign("own", TRAINING).start(2);
        wrap();
        ml.report("own-0", true);
        ml.run(100);
        assertThat(ml.stepsAside("own-0")).isFalse();

        ml.report("own-1", false);
        ml.run(1);
        assertThat(ml.stepsAside("own-0")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0, --warm, true",
        "false, 1, --warm, false",
        "true, 0, --warm, true",
        "true, 0, --restarts=3, false",
        "true, 1, --warm, false"
    })
    void rulesSayThatAJobAllowsNoRetryAlsoInAHandWrittenGroup(
            boolean handWritten, int limit, String options, boolean forbids) {
        if (handWritten) {
            ml.put("failuregroups", "own", "spec: {selector: {matchLabels: {" + TRAINING + "}}}");
        }
        workloads
                .job("train", "parallelism: 2, backoffLimit: " + limit, TRAINING)
                .start(2);
        wrap();
        ml.editPods("", "metadata: {annotations: {fusebox.dev/run-options: " + options + "}}");
        ml.run(100);
        assertThat(ml.rules("train-0").forbidsRetry()).isEqualTo(forbids);
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void workersOfAnMpiJobAreOnlyWatched() {
        String uid = ml.put("mpijobs", "pi", "spec: {mpiReplicaSpecs: {Launcher: {}, Worker: {replicas: 3}}}");
        String labels = "training.kubeflow.org/job-name: pi, training.kubeflow.org/job-role: worker, " + TRAINING;
        new TestingWorkloads.Template(ml, new Owner("kubeflow.org/v2beta1", "MPIJob", "pi", uid), labels, "").start(3);
        wrap();
        ml.run(10);
        assertThat(ml.members(ml.group())).hasSize(3);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(3);
        assertThat(ml.rules("pi-0").watchedOnly()).isTrue();
    }

    private void startVolcanoJobThatMayStartInPart() {
        String uid = ml.put("jobs", "train", "spec: {minAvailable: 1, tasks: [{name: a, replicas: 2}]}");
        String labels = "volcano.sh/job-name: train, volcano.sh/task-spec: a, " + TRAINING;
        new TestingWorkloads.Template(ml, new Owner("batch.volcano.sh/v1alpha1", "Job", "train", uid), labels, "")
                .start(2);
        wrap();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void volcanoJobThatMayStartInPartGetsAGroupOnlyIfItNeedsRanks(boolean needsRank, int groups) {
        startVolcanoJobThatMayStartInPart();
        ml.run(20);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.stepsAside("train-0")).isFalse();

        ml.report("train-0", needsRank);
        ml.run(20);
        assertThat(ml.groups()).hasSize(groups);
        assertThat(ml.stepsAside("train-0")).isEqualTo(groups == 0);
    }

    @Test
    void volcanoJobThatMayStartInPartKeepsItsGroupWhileItsNewPodsHaveNotReported() {
        startVolcanoJobThatMayStartInPart();
        ml.report("", true);
        ml.run(20);

        ml.remove("pods", "");
        startVolcanoJobThatMayStartInPart();
        ml.run(20);

        assertThat(ml.rules("train-0").noGroup()).isEmpty();
        assertThat(ml.rules("train-0").size()).isEqualTo(2);
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void jobIsAskedForItsStateWhenAPodTerminates() {
        workloads.train(TRAINING);
        ml.run(10);
        ml.editPods("train-0", TestingWorkloads.TERMINATING);
        ml.run(1);
        ml.edit("jobs", "train", "spec: {suspend: true}");
        ml.editPods("train-1", TestingWorkloads.TERMINATING);
        ml.run(1);
        assertThat(ml.states).containsExactly(WorkloadState.RUNNING, WorkloadState.SUSPENDED);
    }

    private void storeInServingNamespace() {
        ml.label(TestingWorkloads.SERVING);
        workloads
                .statefulSet("db", "replicas: 2, podManagementPolicy: Parallel", TestingWorkloads.UNLABELLED)
                .start(2);
        ml.run(10);
    }

    @Test
    void inheritedServingAppliesReadinessOnlyToWrappedCommands() {
        storeInServingNamespace();
        assertThat(ExistingGroup.of(ml.group()).hasReadiness()).isFalse();
        assertThat(ml.warning()).startsWith("ReadinessNotApplied").contains("fusebox.dev/group=serving");
        wrap();
        ml.run(10);
        assertThat(ExistingGroup.of(ml.group()).hasReadiness()).isTrue();
    }

    @Test
    void onlyAWrappedServerOutlivesAStallOfItsAgentOfFifteenSeconds() {
        storeInServingNamespace();
        assertThat(SpecReader.spec(ml.group()).detection().getUnresponsiveTimeoutMilliseconds())
                .isEqualTo(2_000);
        wrap();
        ml.run(10);
        Detection wrapped = SpecReader.spec(ml.group()).forSupervisedJob(2).detection();
        assertThat(wrapped.getUnresponsiveTimeoutMilliseconds()).isEqualTo(20_000);
        assertThat(wrapped.getSuspicionTimeoutMilliseconds()).isEqualTo(10_000);
    }

    @Test
    void createdGroupThatIsLoweredToTwoShrinksOnlyIfItIsElastic() {
        workloads.job("train", "parallelism: 3", TRAINING).start(3);
        wrap();
        ml.run(10);

        ml.editGroup("spec: {minMembers: 2}");
        assertThat(SpecReader.spec(ml.group()).forSupervisedJob(3).minMembers()).isEqualTo(3);
        ml.editGroup("spec: {elastic: true}");
        assertThat(SpecReader.spec(ml.group()).forSupervisedJob(3).minMembers()).isEqualTo(2);
    }

    @Test
    void createdGroupFollowsItsWorkloadDownToTwoPods() {
        workloads.statefulSet("train", "replicas: 3", TRAINING).start(3);
        wrap();
        ml.run(10);

        ml.edit("statefulsets", "train", "spec: {replicas: 2}");
        ml.remove("pods", "train-2");
        ml.run(10);

        assertThat(SpecReader.spec(ml.group()).forSupervisedJob(3).minMembers()).isEqualTo(2);
    }

    @Test
    void existingGroupKeepsItsInheritedReadinessWithAWarning() {
        storeInServingNamespace();
        ml.editGroup("metadata: {annotations: {fusebox.dev/readiness: group}}");
        ml.run(10);
        assertThat(ExistingGroup.of(ml.group()).hasReadiness()).isTrue();
        assertThat(ml.warnings().getLast()).startsWith("ReadinessInherited");
    }
}

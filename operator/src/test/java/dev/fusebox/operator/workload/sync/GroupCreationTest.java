package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.CUSTOM;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.SERVING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.UNLABELLED;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.WITHOUT_AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupCreationTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"parallelism: 4, completions: 4 | 4", "parallelism: 8, completions: 3 | 3", "parallelism: 5 | 5"})
    void jobGetsAGroupOfItsFullSizeFromItsFirstPod(String spec, int size) {
        workloads.job("train", spec, TRAINING).start(1);
        ml.run(3);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(size);
        assertThat(ml.members(ml.group())).containsExactly("train-0");
        assertThat(ml.group().getMetadata().getLabels())
                .isEqualTo(Map.of("fusebox.dev/profile", "training", "fusebox.dev/workload", "train"));
        assertThat(ml.group().getMetadata().getAnnotations()).containsEntry("fusebox.dev/ranks", "controller");
        assertThat(ml.events).singleElement().asString().startsWith("GroupCreated Job/train");
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void groupIsCreatedTwoSecondsAfterItsFirstPodWheneverThatComes(int secondsAfterAPass) {
        ml.run(secondsAfterAPass);
        workloads.job("train", "parallelism: 2", TRAINING).start(1);
        ml.run(2);
        assertThat(ml.groups()).isEmpty();
        ml.run(1);
        assertThat(ml.groups()).hasSize(1);
    }

    @Test
    void pyTorchJobCountsTheReplicasOfAllRoles() {
        workloads.pyTorchJob(TRAINING).start(1);
        ml.run(3);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(4);
    }

    @Test
    void longNamesThatBeginAlikeGiveDifferentValidGroupNames() {
        workloads.job("a.".repeat(31) + "b", "parallelism: 2", TRAINING).start(2);
        workloads.job("a.".repeat(31) + "c", "parallelism: 2", TRAINING).start(2);
        ml.run(3);
        assertThat(ml.groups())
                .hasSize(2)
                .allMatch(group -> group.getMetadata().getName().matches("[a-z0-9-]{1,63}"));
    }

    @Test
    void namespaceLabelPassesOverUnsuitableWorkloadsWithoutAWarning() {
        ml.label(TRAINING);
        workloads.job("single", "", UNLABELLED).start(1);
        workloads.job("queue", "parallelism: 2, completions: 9", UNLABELLED).start(2);
        workloads
                .job("private", "parallelism: 2", "fusebox.dev/inject: 'false'")
                .start(2);
        workloads.job("older", "parallelism: 2", UNLABELLED).start(2);
        ml.editPods("older", WITHOUT_AGENT);
        workloads.foreign("mpi", UNLABELLED).start(3);
        workloads.train(UNLABELLED);
        ml.run(60);
        assertThat(ml.members(ml.group())).containsExactly("train-0", "train-1");
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void namespaceLabelCreatesNoGroupWhileOnlySomePodsHaveAnAgent() {
        ml.label(TRAINING);
        workloads.train(UNLABELLED);
        ml.editPods("train-1", WITHOUT_AGENT);
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warning()).contains("train-1 has no agent");
    }

    @Test
    void podsWithAnAgentGetAGroupOnlyOnceTheirNamespaceIsLabelled() {
        workloads.train(UNLABELLED);
        ml.run(60);
        assertThat(ml.events).isEmpty();
        ml.label(TRAINING);
        ml.run(15);
        assertThat(ml.groups()).hasSize(1);
    }

    @Test
    void podLabelCreatesAGroupWithoutInjectionAndOverridesTheNamespace() {
        ml.label(SERVING);
        workloads.train(TRAINING);
        ml.editPods("train", WITHOUT_AGENT);
        ml.run(3);
        assertThat(ml.group().getMetadata().getLabels()).containsEntry("fusebox.dev/profile", "training");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "parallelism: 1 | has 1.",
                "parallelism: 1001 | has 1001.",
                "parallelism: 2, completions: 3 | more completions"
            })
    void wrappedJobThatCannotBeAGroupGetsAWarningEveryHalfHour(String spec, String why) {
        ml.label(TRAINING);
        workloads.job("train", spec, "fusebox.dev/run: plain").start(1);
        ml.run(1_700);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warning()).startsWith("GroupNotCreated Job/train").contains(why);
        ml.run(200);
        assertThat(ml.warnings()).hasSize(2);
    }

    @Test
    void labelledPodsOfAnUnknownControllerArePointedToGroupBy() {
        workloads.foreign("ray", TRAINING).start(2);
        ml.run(10);
        assertThat(ml.warning()).contains("groupBy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET jobs", "GET namespaces", "GET failuregroupprofiles", "POST failuregroups"})
    void missingRightIsReportedOnceAndTheGroupFollowsWhenItIsGranted(String request) {
        ml.failures.put(request, 403);
        ml.label(CUSTOM);
        workloads.customProfile("");
        workloads.train(UNLABELLED);
        ml.run(300);
        assertThat(ml.warning()).startsWith("GroupNotCreated Job/train").contains("403 cannot " + request);
        assertThat(ml.requests).filteredOn(request::equals).hasSizeLessThanOrEqualTo(30);
        ml.failures.clear();
        ml.run(32);
        assertThat(ml.groups()).hasSize(1);
    }

    @Test
    void oneFailedRequestCausesNoWarning() {
        ml.failures.put("GET jobs", 503);
        workloads.train(TRAINING);
        ml.run(3);
        ml.failures.clear();
        ml.run(3);
        assertThat(ml.groups()).hasSize(1);
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void handWrittenGroupThatFollowsItsWorkloadPreventsTheCreationAndCostsNoRequestWhileItsJobRuns() {
        workloads.train(TRAINING + ", app: train");
        ml.run(1);
        ml.put("failuregroups", "mine", "spec: {selector: {matchExpressions: [{key: app, operator: Exists}]}}");
        ml.run(60);
        assertThat(ml.requests).isEmpty();

        ml.remove("pods", "train");
        ml.run(60);
        assertThat(ml.requests).containsOnly("GET statefulsets", "GET deployments");
    }

    @Test
    void handWrittenGroupOfSomePodsPreventsTheCreationWithAWarning() {
        workloads.train(TRAINING);
        ml.editPods("train-0", "metadata: {labels: {app: train}}");
        ml.put("failuregroups", "mine", "spec: {selector: {matchLabels: {app: train}}}");
        ml.run(10);
        assertThat(ml.groups()).hasSize(1);
        assertThat(ml.warning()).contains("FailureGroup mine already selects");
    }

    @Test
    void lateHandWrittenGroupIsReportedAndDoesNotReplaceTheCreatedOne() {
        workloads.train(TRAINING + ", app: train");
        ml.run(10);
        ml.put("failuregroups", "mine", "spec: {selector: {matchLabels: {app: train}}}");
        ml.run(60);
        assertThat(ml.groups()).hasSize(2);
        assertThat(ml.warning()).startsWith("GroupsOverlap");
    }

    @Test
    void statefulSetsGroupLeavesOutOtherPodsWithItsLabels() {
        workloads.statefulSet("db", "replicas: 2", TRAINING).start(2);
        workloads.job("backup", "", "app: db").start(1);
        ml.run(3);
        assertThat(ml.members(ml.group())).containsExactly("db-0", "db-1");
    }

    @Test
    void statefulSetsWithOneSelectorGetNoGroup() {
        workloads.statefulSet("a", "replicas: 2", TRAINING).start(2);
        workloads.statefulSet("b", "replicas: 2", TRAINING).start(2);
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        assertThat(ml.warnings()).hasSize(2).allMatch(warning -> warning.contains("of another workload"));
    }

    @Test
    void ownerNameThatIsAPathIsNotRequested() {
        workloads.job("../secrets/key", "parallelism: 2", TRAINING).pod("train-0");
        ml.run(10);
        assertThat(ml.requests).isEmpty();
        assertThat(ml.warning()).contains("no such Job");
    }

    @Test
    void noSecondGroupIsCreatedWhileTheWatchLacksTheFirstAndPodsChange() {
        ml.groupWatchWorks = false;
        ml.put("leaderworkersets", "serve", "spec: {replicas: 1}");
        workloads.replica(0, 3).start(3);
        ml.run(3);
        ml.restartOperator(true);
        ml.run(3);
        ml.remove("pods", "serve-0-0");
        ml.run(60);
        assertThat(ml.groups()).hasSize(1);
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void followerSendsNothingAndANewLeaderWritesNothingAgain() {
        ml.leads = false;
        workloads.train(TRAINING);
        ml.run(10);
        assertThat(ml.requests).isEmpty();
        ml.leads = true;
        ml.run(10);
        ml.restartOperator(true);
        ml.run(600);
        assertThat(ml.requests)
                .filteredOn(request -> !request.startsWith("GET"))
                .containsExactly("POST failuregroups");
        assertThat(ml.requests).hasSizeLessThan(12);
    }

    @Test
    void passEndsEarlyWhenRequestsAreSlowAndTheNextOnesGoOn() {
        IntStream.range(0, 5)
                .forEach(i ->
                        workloads.job("job" + i, "parallelism: 2", TRAINING).start(2));
        ml.requestNanos = TimeUnit.SECONDS.toNanos(1);
        ml.run(3);
        assertThat(ml.groups()).hasSize(1);
        ml.run(4);
        assertThat(ml.groups()).hasSize(5);
    }
}

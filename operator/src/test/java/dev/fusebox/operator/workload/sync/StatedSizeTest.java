package dev.fusebox.operator.workload.sync;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The size that the workloads of a hand-written group with fusebox-run state. */
class StatedSizeTest {
    private static final String CONTAINERS = "spec: {containers: [{name: main, command: [fusebox-run, --, train]}]}";
    private static final String APP = "app: train";

    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private void select(String labels) {
        ml.put("failuregroups", "train", "spec: {selector: {matchLabels: {" + labels + "}}}");
        ml.editPods("", CONTAINERS);
        ml.run(1);
    }

    private static String role(String name, int pods, String labels, String more) {
        return "{name: %s, %s template: {spec: {parallelism: %d, template: {metadata: {labels: {%s}}, %s}}}}"
                .formatted(name, more, pods, labels, CONTAINERS);
    }

    @Test
    void jobsCountWithThePodsThatTheyHaveYetToCreate() {
        workloads.job("leader", "parallelism: 1", APP).start(1);
        workloads.job("workers", "parallelism: 4", APP).start(2);
        select(APP);

        assertThat(ml.size).hasValue(5);
        assertThat(ml.wanted).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "6, 2"})
    void jobWithMoreCompletionsThanParallelismStatesThePodsThatRunAtOnce(int succeeded, int size) {
        workloads.job("train", "parallelism: 3, completions: 8", APP).start(2);
        ml.edit("jobs", "train", "status: {succeeded: " + succeeded + "}");
        select(APP);

        assertThat(ml.size).hasValue(size);
    }

    @Test
    void statefulSetIsFollowedWhenItsOwnerScalesIt() {
        String spec = "replicas: 4, template: {metadata: {labels: {team: a}}}";
        workloads.statefulSet("train", spec, "team: a").start(4);
        select("team: a");
        assertThat(ml.size).hasValue(4);

        ml.edit("statefulsets", "train", "spec: {replicas: 3}");
        ml.remove("pods", "train-3");
        ml.run(1);

        assertThat(ml.size).hasValue(3);
    }

    @Test
    void roleWithoutAPodCountsOnlyIfItIsSelectedAndStartsWithTheOthers() {
        String roles = String.join(
                ", ",
                role("workers", 2, APP, "replicas: 2,"),
                role("leader", 1, APP, ""),
                role("other", 10, "app: other", ""),
                role("later", 100, APP, "dependsOn: [{name: workers, status: Complete}],"));
        String uid = ml.put("jobsets", "train", "spec: {replicatedJobs: [" + roles + "]}");
        workloads.role(uid, "workers", APP).start(2);
        select(APP);

        assertThat(ml.size).hasValue(5);
    }

    @Test
    void roleWithoutFuseboxRunAndWithoutAPodDoesNotCount() {
        workloads
                .pyTorchJob(APP + ", training.kubeflow.org/replica-type: worker")
                .start(2);
        select("training.kubeflow.org/job-name: train");

        assertThat(ml.size).hasValue(3);
    }

    @Test
    void sizeIsUnknownIfTheSelectorTakesOnlySomePodsOfAJob() {
        String index = "batch.kubernetes.io/job-completion-index: '0'";
        workloads.job("train", "parallelism: 4", index).start(1);
        select(index);

        assertThat(ml.size).isEmpty();
    }

    @Test
    void jobIsNotReadWithoutTheRightsOfGroupsByLabel() {
        ml.restartOperator(false);
        workloads.job("train", "parallelism: 4", APP).start(2);
        select(APP);

        assertThat(ml.size).isEmpty();
        assertThat(ml.requests).doesNotContain("GET jobs");
    }
}

package dev.fusebox.operator.workload.sync;

import static dev.fusebox.operator.workload.sync.TestingWorkloads.TERMINATING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.TRAINING;
import static dev.fusebox.operator.workload.sync.TestingWorkloads.UNLABELLED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JobSetGroupTest {
    private final TestingNamespace ml = new TestingNamespace();
    private final TestingWorkloads workloads = new TestingWorkloads(ml);

    private static String role(String name, int parallelism, String labels, String fields) {
        return "{name: %s, template: {spec: {parallelism: %d, template: {metadata: {labels: {%s}}}}}, %s}"
                .formatted(name, parallelism, labels, fields);
    }

    private String jobSet(String... roles) {
        return ml.put("jobsets", "train", "spec: {replicatedJobs: [" + String.join(", ", roles) + "]}");
    }

    @Test
    void jobSetHasOneGroupForAllPodsOfItsLabelledRoles() {
        String uid = jobSet(
                role("server", 1, TRAINING, ""),
                role("client", 4, TRAINING, "replicas: 2"),
                role("board", 1, UNLABELLED, ""));
        workloads.role(uid, "server", TRAINING).start(1);
        workloads.role(uid, "client", TRAINING).start(1);
        workloads.role(uid, "board", UNLABELLED).start(1);
        ml.run(10);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(9);
        assertThat(ml.members(ml.group())).containsExactly("client-0", "server-0");
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void rolesThatRunEarlierOrLaterOrOptOutAreLeftOut() {
        ml.label(TRAINING);
        String uid = jobSet(
                role("fetch", 2, UNLABELLED, ""),
                role("private", 9, "fusebox.dev/inject: 'false'", ""),
                role("node", 2, UNLABELLED, "dependsOn: [{name: fetch, status: Complete}]"),
                role("launcher", 1, UNLABELLED, "dependsOn: [{name: node, status: Ready}]"));
        workloads.role(uid, "fetch", UNLABELLED).start(2);
        ml.run(10);
        assertThat(ml.groups()).isEmpty();
        workloads.role(uid, "node", UNLABELLED).start(2);
        workloads.role(uid, "launcher", UNLABELLED).start(1);
        ml.run(10);
        assertThat(ml.group().getSpec().minMembers).isEqualTo(2);
        assertThat(ml.members(ml.group())).containsExactly("node-0", "node-1");
        assertThat(ml.warnings()).isEmpty();
    }

    @Test
    void labelledRoleThatStartsBeforeTheGroupGetsAWarning() {
        String uid = jobSet(role("driver", 1, TRAINING, ""), role("node", 2, TRAINING, ""));
        ml.edit("jobsets", "train", "spec: {startupPolicy: {startupPolicyOrder: InOrder}}");
        workloads.role(uid, "driver", TRAINING).start(1);
        ml.run(10);
        assertThat(ml.warning()).startsWith("PodsLeftOut JobSet/train").contains("driver");
    }

    @Test
    void trainJobGetsTheEventsAndItsInitializerIsLeftOut() {
        ml.label(TRAINING);
        String uid = jobSet(
                "{name: data, template: {metadata: {labels: {trainer.kubeflow.org/trainjob-ancestor-step: dataset-initializer}}}}",
                role("node", 3, UNLABELLED, ""));
        ml.edit("jobsets", "train", "metadata: {ownerReferences: [{kind: TrainJob, name: train, uid: t}]}");
        workloads.role(uid, "node", UNLABELLED).start(3);
        ml.run(10);
        assertThat(ml.events)
                .singleElement()
                .asString()
                .startsWith("GroupCreated TrainJob/train")
                .contains("3 pods");
    }

    @Test
    void secondRunGetsItsOwnGroupWhileTheFirstStillSaves() {
        workloads.role(jobSet(role("node", 2, TRAINING, "")), "node", TRAINING).pod("old");
        ml.run(10);
        ml.editPods("old", TERMINATING);
        workloads.role(jobSet(role("node", 2, TRAINING, "")), "node", TRAINING).pod("new");
        ml.run(10);
        assertThat(ml.groups().stream().map(ml::members)).containsExactlyInAnyOrder(List.of("old"), List.of("new"));
    }
}

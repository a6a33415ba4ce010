package dev.fusebox.operator.workload.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaFeedTest {
    private final TestingNamespace ml = new TestingNamespace();

    @BeforeEach
    void writeGroup() {
        ml.put("failuregroups", "store", "spec: {selector: {matchLabels: {app: store}}}");
    }

    private TestingWorkloads.Template deployment(String name, int replicas, String labels) {
        ml.put(
                "deployments",
                name,
                "spec: {replicas: " + replicas + ", template: {metadata: {labels: {" + labels + "}}}}");
        return new TestingWorkloads.Template(
                ml,
                new Owner("apps/v1", "ReplicaSet", name + "-abc", "uid-of-" + name),
                labels + ", pod-template-hash: abc",
                "");
    }

    @Test
    void replicasOfTheSelectedPodsOwnersAreAddedUp() {
        deployment("leader", 1, "app: store").start(1);
        deployment("followers", 4, "app: store").start(2);
        deployment("other", 7, "app: other").start(1);
        ml.run(1);

        assertThat(ml.wanted).hasValue(5);
        assertThat(ml.requests).filteredOn("GET deployments"::equals).hasSize(2);
        assertThat(ml.requests).doesNotContain("GET statefulsets");
    }

    @Test
    void deploymentCountsOnceDuringARollout() {
        deployment("store", 3, "app: store").start(3);
        Owner next = new Owner("apps/v1", "ReplicaSet", "store-def", "uid-of-next");
        new TestingWorkloads.Template(ml, next, "app: store, pod-template-hash: def", "").start(1);
        ml.run(1);

        assertThat(ml.wanted).hasValue(3);
    }

    @Test
    void singleLeaderIsNotAloneIfItsFollowersHaveNoPodYet() {
        deployment("leader", 1, "app: store").start(1);
        deployment("followers", 2, "app: store");
        ml.run(1);

        assertThat(ml.wanted).hasValue(3);
    }

    @Test
    void workloadWithoutPodsIsFoundByItsTemplate() {
        ml.run(1);
        assertThat(ml.wanted).isEmpty();

        deployment("store", 0, "app: store");
        ml.run(60);
        assertThat(ml.wanted).hasValue(0);
    }

    @Test
    void groupsAtRestShareOneListForHalfAMinute() {
        for (int number = 0; number < 100; number++) {
            deployment("s" + number, 0, "app: s" + number);
            ml.put("failuregroups", "s" + number, "spec: {selector: {matchLabels: {app: s" + number + "}}}");
            ml.run(1);
        }
        ml.requests.clear();
        ml.run(300);
        assertThat(ml.requests).filteredOn("GET statefulsets"::equals).hasSizeBetween(1, 10);
    }

    @Test
    void namespaceWithTooManyDeploymentsIsReportedAndASinglePodStillCounts() {
        deployment("store", 1, "app: store").start(1);
        for (int number = 0; number < NamespaceApi.MAX_WORKLOADS; number++) {
            deployment("s" + number, 0, "app: other");
        }
        ml.run(60);
        assertThat(ml.wanted).hasValue(1);
        assertThat(ml.events).singleElement().asString().contains("TooManyWorkloads", "more than 2000");
    }

    @Test
    void numberIsUnknownIfASelectedPodHasAnotherKindOfOwner() {
        deployment("store", 1, "app: store").start(1);
        new TestingWorkloads(ml).job("backup", "parallelism: 1", "app: store").start(1);
        ml.run(1);

        assertThat(ml.wanted).isEmpty();
        assertThat(ml.requests).isEmpty();
    }

    @Test
    void degradedGroupLearnsOfAScaleDownWithinHalfAMinuteAndKeepsItsNumberWhileReadsFail() {
        deployment("store", 3, "app: store").start(2);
        ml.editGroup("status: {conditions: [{type: Ready, status: 'False', reason: MembersMissing}]}");
        ml.run(600);
        ml.failures.put("GET deployments", 503);
        ml.edit("deployments", "store", "spec: {replicas: 2}");
        ml.run(60);
        assertThat(ml.wanted).hasValue(3);

        ml.failures.clear();
        ml.run(30);

        assertThat(ml.wanted).hasValue(2);
    }
}

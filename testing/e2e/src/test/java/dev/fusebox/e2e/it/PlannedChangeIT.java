package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.LoggedNotice;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Deleting a pod, rolling updates and scaling cause no burn and no suspicion. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.DURING_WARM_UP)
class PlannedChangeIT {
    private static final int MEMBERS = 4;

    private final TestGroup group;

    PlannedChangeIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-planned", MEMBERS);
    }

    @Test
    void deletedPodIsReplacedWithinTheEpochWithoutSuspicion() {
        GroupState before = group.awaitIntact(MEMBERS);
        List<MemberPod> pods = group.workload.pods();

        group.workload.deletePod(pods.getFirst().name());

        awaitReplaced(Set.of(pods.getFirst()));
        awaitAllKnowEpoch(before.epoch());
        group.assertUndisturbed(before);
    }

    @Test
    void rollingUpdateReplacesAllMembersWithinOneEpoch() {
        GroupState before = group.awaitIntact(MEMBERS);
        Set<MemberPod> old = new HashSet<>(group.workload.pods());

        group.fixture
                .access()
                .client()
                .apps()
                .deployments()
                .inNamespace(group.workload.namespace())
                .withName(SampleWorkload.NAME)
                .rolling()
                .restart();

        awaitReplaced(old);
        awaitAllKnowEpoch(before.epoch());
        group.assertUndisturbed(before);
    }

    @Test
    void scalingUpAndDownKeepsTheEpoch() {
        GroupState before = group.awaitIntact(MEMBERS);

        group.workload.scale(MEMBERS + 2);
        group.awaitIntact(MEMBERS + 2);
        group.workload.scale(MEMBERS);
        group.awaitIntact(MEMBERS);

        awaitAllKnowEpoch(before.epoch());
        group.assertUndisturbed(before);
    }

    private void awaitReplaced(Set<MemberPod> old) {
        Awaitility.await()
                .atMost(TestGroup.TIMEOUT)
                .until(() -> group.workload.pods().stream().noneMatch(old::contains)
                        && group.workload.pods().size() == MEMBERS
                        && group.watch
                                .newest()
                                .filter(state -> state.isIntact(MEMBERS) && state.reporting() == MEMBERS)
                                .isPresent());
    }

    /** Polls, because an application starts after its agent. */
    private void awaitAllKnowEpoch(long epoch) {
        Awaitility.await().atMost(TestGroup.TIMEOUT).untilAsserted(() -> assertAllKnowEpoch(epoch));
    }

    private void assertAllKnowEpoch(long epoch) {
        Set<String> knowing = group.logs(group.workload.pods()).stream()
                .filter(log -> log.first(LoggedNotice.INTACT, group.watch.name(), epoch)
                        .isPresent())
                .map(log -> log.pod())
                .collect(Collectors.toSet());
        assertThat(knowing)
                .containsExactlyInAnyOrderElementsOf(
                        group.workload.pods().stream().map(MemberPod::name).toList());
    }

    @AfterAll
    void remove() {
        group.close();
    }
}

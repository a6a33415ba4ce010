package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.Roster;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What members may do to their own pods is told to each of them, within the epoch. */
class RestartRulesTest {
    private static GroupSpec enforcing(String... pauses) {
        return new TestingSpec()
                .fate(Fate.RESTART_CONTAINERS)
                .policy(new TestingPolicy(RemediationPolicy.Mode.ENFORCE)
                        .paused(pauses)
                        .policy())
                .spec();
    }

    private static boolean mayRestart(VirtualCluster cluster, int number) {
        return last(cluster, number).getRestartRule().getAllowed();
    }

    private static Roster last(VirtualCluster cluster, int number) {
        List<Roster> sent = cluster.rosters(number);
        return sent.get(sent.size() - 1);
    }

    @Test
    void changedRestartPermissionReachesMembersWithoutANewEpoch() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        assertThat(mayRestart(cluster, 0)).isFalse();
        cluster.controller.spec(enforcing());
        cluster.run(100);
        assertThat(mayRestart(cluster, 0)).isTrue();
        cluster.controller.spec(enforcing("upgrade"));
        cluster.run(100);
        assertThat(mayRestart(cluster, 0)).isFalse();
        assertThat(cluster.state().epoch()).as("no new epoch for that").isEqualTo(1);
    }

    @Test
    void changedFateReachesMembersWithoutANewEpoch() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.controller.spec(enforcing());
        cluster.run(100);
        assertThat(last(cluster, 0).getFate()).isEqualTo(Fate.RESTART_CONTAINERS);
        cluster.controller.spec(new TestingSpec().fate(Fate.NOTIFY).spec());
        cluster.run(100);
        assertThat(last(cluster, 0).getFate()).isEqualTo(Fate.NOTIFY);
        assertThat(cluster.state().epoch()).as("no new epoch for that").isEqualTo(1);
    }

    @Test
    void rosterForbidsRestartsForPodsThatOptedOutOrWhoseOwnerRestartsTheGroup() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.controller.spec(enforcing());
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(0),
                (uid, pod) ->
                        TestingPod.like(pod).owner(Owner.NONE).excluded(true).fact());
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod)
                        .owner(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "l", "u"))
                        .excluded(false)
                        .fact());
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(2),
                (uid, pod) -> TestingPod.like(pod)
                        .owner(new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "j", "u"))
                        .excluded(false)
                        .fact());
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(3),
                (uid, pod) -> TestingPod.like(pod)
                        .owner(new Owner("example.com/v1", "JobSet", "j", "u"))
                        .excluded(false)
                        .fact());
        cluster.run(100);
        assertThat(List.of(
                        mayRestart(cluster, 0), mayRestart(cluster, 1), mayRestart(cluster, 2), mayRestart(cluster, 3)))
                .containsExactly(false, false, false, true);
    }

    @Test
    void rosterForbidsRestartsWhileThePodsNodeHasOptedOut() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.controller.spec(enforcing());
        cluster.controller.excludedNodes(cluster.state().selected().getFirst().node()::equals);
        cluster.run(100);
        assertThat(List.of(mayRestart(cluster, 0), mayRestart(cluster, 1))).containsExactly(false, true);

        cluster.controller.excludedNodes(node -> false);
        cluster.run(100);
        assertThat(mayRestart(cluster, 0)).isTrue();
    }

    /** Returns a burnt group of workers that the kubelet does not restart after they complete. */
    private static VirtualCluster burntByOneThatMayHaveFinished() {
        VirtualCluster cluster = new VirtualCluster().pods(3);
        cluster.pods.replaceAll((uid, pod) -> TestingPod.like(pod)
                .containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", true))
                .fact());
        cluster.formed().controller.spec(enforcing());
        cluster.run(100);
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(100);
        return cluster;
    }

    @Test
    void survivorsRestartIsDelayedFiveSecondsWhenAMemberMayHaveFinished() {
        VirtualCluster endless = VirtualCluster.intact(3);
        endless.controller.spec(enforcing());
        endless.run(100);
        assertThat(last(endless, 0).getRestartRule().getDelayMilliseconds()).isZero();
        VirtualCluster workers = burntByOneThatMayHaveFinished();
        assertThat(last(workers, 0).getRestartRule().getDelayMilliseconds()).isEqualTo(5_000);
        assertThat(mayRestart(workers, 0)).isTrue();
    }

    @Test
    void survivorsDoNotRestartAfterABurnByAPodThatFinishedItsWork() {
        VirtualCluster cluster = burntByOneThatMayHaveFinished();
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod).finished(true).fact());
        cluster.run(100);
        assertThat(last(cluster, 0).getGroupEpoch().getEpoch()).isEqualTo(1);
        assertThat(mayRestart(cluster, 0)).isFalse();
        assertThat(mayRestart(cluster, 2)).isFalse();
        cluster.pods.remove(VirtualCluster.uid(1));
        cluster.run(100);
        assertThat(mayRestart(cluster, 0)).as("also when its pod is gone").isFalse();
        cluster.run(5_000);
        cluster.run(100);
        assertThat(last(cluster, 0).getGroupEpoch().getEpoch()).isEqualTo(2);
        assertThat(mayRestart(cluster, 0)).as("in the next epoch").isTrue();
    }

    @Test
    void survivorsMayRestartAfterABurnByAPodThatEndedInFailure() {
        VirtualCluster cluster = burntByOneThatMayHaveFinished();
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod).failed("OOMKilled").fact());
        cluster.run(100);
        assertThat(mayRestart(cluster, 0)).isTrue();
    }

    @Test
    void groupStateCarriesTheCurrentRepairPolicyAndItsBlockingReasons() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        assertThat(cluster.state().remediation()).isEqualTo(RemediationView.EMPTY);
        cluster.controller.spec(enforcing("upgrade"));
        cluster.controller.remediation(new RemediationView(
                RemediationPolicy.DEFAULT,
                List.of(),
                Set.of(),
                Stalls.NONE,
                List.of(Reason.STORM_ACTIVE),
                List.of(),
                List.of(),
                false));
        cluster.run(100);
        assertThat(cluster.state().remediation().limits()).containsExactly(Reason.STORM_ACTIVE);
        assertThat(cluster.state().remediation().policy().pauseRequests()).containsExactly("upgrade");
    }
}

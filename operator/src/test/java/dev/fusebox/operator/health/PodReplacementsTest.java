package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Under fate RestartPods a burn is followed by the replacement of the survivors' pods, and then by the next epoch. */
class PodReplacementsTest {
    private static final int MEMBERS = 4;
    private static final long PATIENCE_MILLIS = 90_000;

    private final VirtualCluster cluster = VirtualCluster.intact(MEMBERS);

    private static RemediationPolicy policy(Mode mode, String... pauses) {
        return new TestingPolicy(mode).paused(pauses).policy();
    }

    private static GroupSpec fate(Fate fate, RemediationPolicy policy) {
        return new TestingSpec().fate(fate).policy(policy).spec();
    }

    private static GroupSpec restartsPods() {
        return fate(Fate.RESTART_PODS, policy(Mode.ENFORCE));
    }

    private void burn(GroupSpec spec) {
        cluster.controller.spec(spec);
        cluster.run(100);
        everybodySaysBurnt();
        cluster.run(100);
    }

    private void everybodySaysBurnt() {
        for (int i = 0; i < MEMBERS; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
    }

    private void pass(long millis) {
        for (long ran = 0; ran < millis; ran += 1000) {
            cluster.run(1000);
        }
    }

    private List<String> toReplace() {
        return cluster.state().replacements().stream().map(Case::uid).toList();
    }

    /** The pod goes, and another comes in its place. */
    private void replaced(int number, int by) {
        cluster.pods.remove(VirtualCluster.uid(number));
        cluster.pod(by, true, false);
        cluster.attach(by);
    }

    @Test
    void restartPodsFateDelaysTheNextEpochUntilEverySurvivorIsReplaced() {
        burn(restartsPods());
        assertThat(toReplace()).containsExactly("uid-0", "uid-1", "uid-2", "uid-3");
        assertThat(cluster.state().cases()).as("nobody is accused").isEmpty();
        for (int i = 0; i < MEMBERS - 1; i++) {
            replaced(i, 10 + i);
            pass(5_000);
            assertThat(cluster.state().epoch()).isEqualTo(1);
            assertThat(cluster.state().waitingFor()).contains("RestartPods");
        }
        replaced(MEMBERS - 1, 13);
        pass(5_000);
        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().roster()).containsExactly("uid-10", "uid-11", "uid-12", "uid-13");
        assertThat(toReplace()).isEmpty();
    }

    @Test
    void survivorsAreNotReplacedIfTheBurnCameFromAPodThatFinishedItsWork() {
        burn(restartsPods());
        assertThat(toReplace()).hasSize(MEMBERS);
        // Its group burnt because it closed its lifeline; how it ended is known a moment later.
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod).finished(true).fact());
        cluster.run(100);
        assertThat(toReplace()).isEmpty();
        pass(5_000);
        assertThat(cluster.state().roster()).containsExactly("uid-0", "uid-2", "uid-3");
    }

    @Test
    void survivorsAreReplacedIfTheBurnCameFromAPodThatEndedInFailure() {
        burn(restartsPods());
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod).failed("Evicted").fact());
        cluster.run(100);
        assertThat(toReplace()).containsExactly("uid-0", "uid-2", "uid-3");
    }

    @Test
    void survivorsAreNotReplacedUnderOtherFatesInObserveModeOrWhilePaused() {
        for (GroupSpec spec : List.of(
                fate(Fate.NOTIFY, policy(Mode.ENFORCE)),
                fate(Fate.RESTART_CONTAINERS, policy(Mode.ENFORCE)),
                fate(Fate.RESTART_PODS, policy(Mode.OBSERVE)),
                fate(Fate.RESTART_PODS, policy(Mode.ENFORCE, "release 4.2")))) {
            PodReplacementsTest other = new PodReplacementsTest();
            other.burn(spec);
            assertThat(other.toReplace()).isEmpty();
            other.pass(5_000);
            assertThat(other.cluster.state().epoch()).isEqualTo(2);
        }
    }

    @Test
    void restartPodsFateSkipsOptedOutOwnerRestartedAndSilentMembers() {
        cluster.pods.computeIfPresent(
                "uid-0", (uid, pod) -> TestingPod.like(pod).excluded(true).fact());
        cluster.pods.computeIfPresent(
                "uid-1",
                (uid, pod) -> TestingPod.like(pod)
                        .owner(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "l", "u"))
                        .fact());
        cluster.controller.spec(restartsPods());
        cluster.run(100);
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(1, 1, FuseState.BURNT);
        cluster.report(3, 1, FuseState.BURNT);
        cluster.run(100);
        assertThat(toReplace()).containsExactly("uid-3");
        cluster.agentStates.detached("uid-3", cluster.nowNanos);
        cluster.run(100);
        assertThat(toReplace()).as("its agent is not heard").isEmpty();
    }

    @Test
    void restartPodsFateReplacesTheSurvivorsButNotTheFailedMember() {
        cluster.controller.spec(restartsPods());
        cluster.run(100);
        cluster.accuse(0, 1, 1, VerdictKind.APPLICATION_FAILED);
        everybodySaysBurnt();
        cluster.run(100);
        assertThat(cluster.state().cases()).extracting(Case::uid).containsExactly("uid-1");
        assertThat(toReplace()).containsExactly("uid-0", "uid-2", "uid-3");
    }

    @Test
    void restartPodsFateReplacesNoPodOfAGroupThatNeverFormed() {
        cluster.controller.spec(restartsPods());
        cluster.run(100);
        for (int i = 0; i < MEMBERS; i++) {
            cluster.agentStates.report(
                    VirtualCluster.uid(i),
                    VirtualCluster.groupReport(1, 1, FuseState.BURNT).toBuilder()
                            .setCause(Cause.newBuilder().setKind(Cause.Kind.NOT_FORMED))
                            .build());
        }
        cluster.run(100);
        assertThat(toReplace()).isEmpty();
    }

    @Test
    void podReplacementIsAbandonedAfterNinetySecondsWithoutProgress() {
        burn(restartsPods());
        pass(PATIENCE_MILLIS - 1_000);
        assertThat(toReplace()).hasSize(MEMBERS);
        replaced(0, 10);
        pass(PATIENCE_MILLIS - 1_000);
        assertThat(cluster.state().epoch()).as("one was replaced meanwhile").isEqualTo(1);
        pass(10_000);
        assertThat(toReplace()).isEmpty();
        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().roster()).containsExactly("uid-1", "uid-10", "uid-2", "uid-3");
    }

    @Test
    void reconnectingAgentDoesNotExtendTheWaitForPodReplacements() {
        burn(restartsPods());
        for (int i = 0; i < 10; i++) {
            pass(PATIENCE_MILLIS / 10);
            cluster.agentStates.detached("uid-0", cluster.nowNanos);
            cluster.run(100);
            cluster.attach(0, VirtualCluster.groupReport(1, 1, FuseState.BURNT));
            cluster.run(100);
        }
        pass(5_000);
        assertThat(cluster.state().epoch()).isEqualTo(2);
    }

    @Test
    void newLeaderContinuesPodReplacementsOnlyIfTheStoredIncidentCallsForThem() {
        burn(restartsPods());
        RestoredStatus stored = new RestoredStatus(
                cluster.state().life(),
                cluster.state().incidents(),
                List.of(),
                TimeLost.NONE,
                false,
                Optional.empty(),
                Attempts.EMPTY);
        cluster.controller = new GroupController(restartsPods(), stored, cluster.agentStates, cluster.nowNanos);
        cluster.run(100);
        assertThat(toReplace()).hasSize(MEMBERS);
        assertThat(cluster.state().epoch()).isEqualTo(1);
        cluster.controller = new GroupController(
                restartsPods(), RestoredStatus.of(stored.life()), cluster.agentStates, cluster.nowNanos);
        cluster.run(100);
        assertThat(toReplace()).isEmpty();
    }

    @Test
    void largeGroupReplacesAtMostThirtyTwoSurvivorsAtATime() {
        VirtualCluster large = VirtualCluster.intact(40);
        large.controller.spec(restartsPods());
        large.run(100);
        for (int i = 0; i < 40; i++) {
            large.report(i, 1, FuseState.BURNT);
        }
        large.run(100);
        assertThat(large.state().replacements()).hasSize(32);
    }

    /** Reports that the first {@code members} members will not be replaced. */
    private void abandon(int members) {
        Set<String> uids =
                IntStream.range(0, members).mapToObj(VirtualCluster::uid).collect(Collectors.toSet());
        cluster.controller.remediation(new RemediationView(
                RemediationPolicy.DEFAULT, List.of(), uids, Stalls.NONE, List.of(), List.of(), List.of(), false));
    }

    @Test
    void nextEpochStopsWaitingOnceAllPodReplacementsAreAbandoned() {
        burn(restartsPods());
        abandon(MEMBERS - 1);
        pass(5_000);
        assertThat(cluster.state().epoch()).as("one may still be replaced").isEqualTo(1);
        abandon(MEMBERS);
        pass(5_000);
        assertThat(toReplace()).isEmpty();
        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().roster()).hasSize(MEMBERS);
    }

    @Test
    void failedMemberDoesNotProlongTheWaitForAbandonedPodReplacements() {
        cluster.controller.spec(restartsPods());
        cluster.run(100);
        cluster.accuse(0, MEMBERS - 1, 1, VerdictKind.APPLICATION_FAILED);
        everybodySaysBurnt();
        cluster.run(100);
        abandon(MEMBERS - 1);
        cluster.run(200);
        assertThat(toReplace()).isEmpty();
        assertThat(cluster.state().waitingFor()).doesNotContain("RestartPods");
    }

    @Test
    void nextEpochKeepsWaitingForPodReplacementsThatAreNotAbandoned() {
        burn(restartsPods());
        abandon(0);
        pass(5_000);
        assertThat(cluster.state().epoch()).isEqualTo(1);
    }

    @Test
    void dryRunListsThePodsToReplaceAndThenFormsTheNextEpochWithoutReplacingThem() {
        burn(fate(Fate.RESTART_PODS, policy(Mode.DRY_RUN)));
        assertThat(toReplace()).hasSize(MEMBERS);
        abandon(0);
        pass(5_000);
        assertThat(toReplace()).as("it is not said yet").hasSize(MEMBERS);
        abandon(MEMBERS);
        pass(5_000);
        assertThat(toReplace()).isEmpty();
        assertThat(cluster.state().epoch()).isEqualTo(2);
    }
}

package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class SituationTest {
    private static String restart(Scene scene) {
        scene.policy.pod(PodAction.RESTART);
        return scene.situation().action().name();
    }

    @Test
    void restartActionBecomesEvictUnlessTheAgentCanRestartOnAHealthyNode() {
        assertThat(restart(new Scene().failed())).isEqualTo("Restart");
        Scene withoutRule = new Scene().failed();
        withoutRule.pod.restartsInPlace(false);
        Scene silentKubelet = new Scene().failed();
        silentKubelet.lease = Lease.HALF_EXPIRED;
        assertThat(List.of(
                        new Scene(),
                        withoutRule,
                        silentKubelet,
                        new Scene().failed().unhealthyDevice(),
                        new Scene().failed().faulty(),
                        new Scene().burnt()))
                .map(SituationTest::restart)
                .containsOnly("Evict");
    }

    @Test
    void plannedRepairIdentifiesItsTargetPodOrNodeByUid() {
        assertThat(new Scene().situation().action())
                .isEqualTo(new Action(Action.Kind.EVICT, "cart-a", "a", "n1"))
                .returns(false, Action::isOnNode);
        assertThat(new Scene().node().situation().action())
                .isEqualTo(new Action(Action.Kind.CORDON, "n1", "uid-of-n1", "n1"))
                .returns(true, Action::isOnNode);
    }

    @Test
    void repairIdDiffersBetweenFailuresAndIsStableWithinOne() {
        Scene later = new Scene().failed();
        later.epoch++;
        assertThat(List.of(
                        new Scene(),
                        new Scene().frozen(),
                        new Scene().failed(),
                        later,
                        new Scene().failed().backingOff(1),
                        new Scene().frozen().node(),
                        new Scene().burnt()))
                .map(scene -> scene.situation().id())
                .doesNotHaveDuplicates();
        assertThat(new Scene().frozen().node().backingOff(1).situation().id())
                .isEqualTo(new Scene().frozen().node().situation().id());
        assertThat(new Scene().node().situation().id())
                .isEqualTo(new Scene().situation().id());
        assertThat(new Scene().burnt().backingOff(1).situation().id())
                .isEqualTo(new Scene().burnt().situation().id());
    }

    @Test
    void evidenceForARepairIsSummarizedInOneSentence() {
        Scene late = new Scene().probed(5, 4, 0);
        late.lease = Lease.HALF_EXPIRED;
        assertThat(late.situation().why())
                .isEqualTo("4 of 5 other nodes cannot reach cart-a, and its node does not renew its Lease");
        assertThat(new Scene().situation().why()).endsWith("its Lease");
        assertThat(new Scene().failed().faulty().situation().why())
                .startsWith("the agent of cart-a")
                .endsWith("nodeConditions");
        assertThat(new Scene().burnt().situation().why()).endsWith("RestartPods");
        assertThat(new Scene().failed().unhealthyDevice().situation().why()).endsWith("devices is unhealthy");
        assertThat(new Scene().stuck().situation().why()).startsWith("cart-a has been silent since");
    }

    @Test
    void survivorsAndReachableMembersDoNotCountAsUnhealthy() {
        Scene reached = new Scene().failed();
        reached.selfReport = SelfReport.NOTHING;
        assertThat(List.of(
                        new Scene(), new Scene().failed(), new Scene().burnt().probed(0, 0, 0), reached))
                .map(scene -> scene.situation().evidence().isUnhealthy())
                .containsExactly(true, true, false, false);
    }

    @Test
    void tooManyUnhealthyMembersStartAStormAtOnce() {
        Scene scene = new Scene();
        scene.unhealthy = 3;
        assertThat(scene.situation().limits().against(scene.policy.policy())).contains(Reason.STORM_ACTIVE);
    }

    @Test
    void forcedDeletionIsAnotherActionThanTheEvictionWithTheSameId() {
        Scene scene = new Scene().stuck();
        Situation forced = scene.situation();
        assertThat(forced.isSameRepairAs(scene.situation())).isTrue();
        scene.pod.ending(false);
        Situation eviction = scene.situation();

        assertThat(forced.action()).returns("ForceDelete", Action::name).returns(false, Action::isOnNode);
        assertThat(eviction.action().name()).isEqualTo("Evict");
        assertThat(forced.id()).isEqualTo(eviction.id());
        assertThat(forced.isSameRepairAs(eviction)).isFalse();
        scene.pod.on("n2");
        assertThat(scene.situation().id()).isNotEqualTo(eviction.id());
    }

    @Test
    void probesConfirmAFailureOnlyWithAQuorumAndWithoutAnAnswer() {
        assertThat(List.of(
                        new Evidence.Probes(3, 2, 0, false, false),
                        new Evidence.Probes(3, 2, 0, false, true),
                        new Evidence.Probes(1, 1, 0, false, false)))
                .map(Evidence.Probes::confirmFailure)
                .containsExactly(true, false, false);
        assertThat(List.of(
                        new Evidence.Probes(1, 1, 0, false, false),
                        new Evidence.Probes(1, 1, 0, false, true),
                        new Evidence.Probes(0, 0, 0, false, false)))
                .map(Evidence.Probes::confirmFailureOnDeadNode)
                .containsExactly(true, false, false);
    }
}

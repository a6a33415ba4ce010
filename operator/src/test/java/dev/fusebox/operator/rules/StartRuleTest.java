package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Startup.Phase;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The rules for starts at their boundaries, and which blocked repairs can stall a group. */
class StartRuleTest {
    private static RepairSituation situation(Consumer<Scene> change) {
        Scene scene = new Scene();
        change.accept(scene);
        return scene.situation();
    }

    private static void allowed(Consumer<Scene> change) {
        blocked("", change);
    }

    private static void blocked(String reason, Consumer<Scene> change) {
        assertThat(situation(change).blockedBy().map(Reason::text).orElse("")).isEqualTo(reason);
    }

    private static Scene own(Scene scene, Phase phase, boolean crashLoop) {
        scene.members = new Members(new Startup(phase, crashLoop), OptionalLong.empty(), 0, false, false, true);
        return scene;
    }

    private static Scene otherAway(Scene scene, long seconds) {
        scene.members = new Members(Startup.DONE, OptionalLong.of(seconds), 0, false, false, true);
        return scene;
    }

    /** The pod has hung for that long, is not ready, and more members fail than maxUnhealthy allows. */
    private static Scene hungInAStorm(Scene scene, long seconds) {
        scene.failed().container(Stage.STARTED, false);
        scene.unhealthy = 3;
        scene.calmSeconds = 0;
        scene.members = new Members(Startup.DONE, OptionalLong.empty(), seconds, false, false, true);
        return scene;
    }

    @Test
    void startingMemberIsProtectedUnlessItsNodeIsLostOrFaulty() {
        blocked("MemberStarting", s -> own(s.failed(), Phase.PROTECTED, false));
        blocked("MemberStarting", s -> own(s.frozen(), Phase.PROTECTED, false));
        allowed(s -> own(s, Phase.PROTECTED, false));
        allowed(s -> own(s.failed().faulty(), Phase.PROTECTED, false));
        allowed(s -> own(s.node(), Phase.PROTECTED, false));
        allowed(s -> own(s.burnt(), Phase.PROTECTED, false));
    }

    @Test
    void memberWithoutAStartupProbeHasOnlyItsPatience() {
        allowed(s -> own(s.failed(), Phase.UNPROTECTED, false));
        blocked("WithinPatience", s -> own(s.failed(), Phase.UNPROTECTED, false).failedSeconds = 29);
    }

    @Test
    void crashLoopIsRepairedOnlyIfItsAgentReportsAFailureOrIsGone() {
        allowed(s -> own(s.failed().backingOff(3), Phase.DOWN, true));
        allowed(s -> own(s.frozen().backingOff(3), Phase.DOWN, true));
        blocked("CrashLoop", s -> own(s.failed().backingOff(3), Phase.DOWN, true).selfReport = SelfReport.NOTHING);
        blocked("AnsweredSince", s -> own(s.failed(), Phase.DOWN, false).selfReport = SelfReport.NOTHING);
    }

    @Test
    void runningMemberWaitsUpToTenMinutesForAnotherThatIsAway() {
        blocked("OtherMemberStarting", s -> otherAway(s.failed(), 599));
        allowed(s -> otherAway(s.failed(), 600));
        allowed(s -> otherAway(s.failed(), 0).container(Stage.DOWN, false));
        allowed(s -> otherAway(s, 0));
    }

    @Test
    void slowMemberThatHoldsTheQuorumStaysAfterEveryWait() {
        Members holdsQuorum = new Members(Startup.DONE, OptionalLong.of(600), 600, true, true, true);

        blocked("NeededForQuorum", s -> hungInAStorm(s, 600).members = holdsQuorum);
        allowed(s -> s.failed().faulty().members = holdsQuorum);
        allowed(s -> s.failed().members = new Members(Startup.DONE, OptionalLong.empty(), 0, false, true, true));
    }

    @Test
    void slowMemberGetsTenMinutesToRecover() {
        blocked("AnswersLate", s -> slow(s, 599, false));
        allowed(s -> slow(s, 600, false));
        blocked(
                "NeededForQuorum",
                s -> slow(s, 600, false).members =
                        new Members(Startup.DONE, OptionalLong.of(600), 600, true, false, true));
        allowed(s -> slow(s, 30, false).faulty());
    }

    @Test
    void slowLastEndpointStaysWhileItIsReady() {
        assertThat(keepsLastEndpoint(s -> slow(s, 600, true))).isTrue();

        assertThat(keepsLastEndpoint(s -> slow(s, 600, false))).isFalse();
        assertThat(keepsLastEndpoint(s -> slow(s, 0, true).faulty())).isFalse();
        assertThat(keepsLastEndpoint(s -> slow(s, 0, true).members = Members.STARTED))
                .isFalse();
    }

    private static boolean keepsLastEndpoint(Consumer<Scene> change) {
        return StartRule.keepsLastEndpoint(situation(change));
    }

    private static Scene slow(Scene scene, long seconds, boolean ready) {
        scene.failed().container(Stage.STARTED, ready).failedSeconds = seconds;
        scene.members = new Members(Startup.DONE, OptionalLong.empty(), seconds, true, false, true);
        return scene;
    }

    @Test
    void repairWaitsUntilTheStatusOfARestartedPodCanShowItsStart() {
        blocked("TooSoon", s -> s.failed().restarted(9).policy.minIntervalSeconds(0));
        allowed(s -> s.failed().restarted(10).policy.minIntervalSeconds(0));
        allowed(s -> s.failed().acted("other", 0).policy.minIntervalSeconds(0));
    }

    @Test
    void stormHoldsAHungUnreadyMemberBackForTenMinutesIfAnotherIsHealthy() {
        blocked("BreakerOpen", s -> hungInAStorm(s, 599));
        allowed(s -> hungInAStorm(s, 600));
        blocked("BreakerOpen", s -> hungInAStorm(s, 600).container(Stage.STARTED, true));
        blocked("BreakerOpen", s -> hungInAStorm(s, 600).container(Stage.DOWN, false));
        blocked("BreakerOpen", s -> hungInAStorm(s, 600).selfReport = SelfReport.NOTHING);
        blocked("BreakerOpen", s -> hungInAStorm(s, 600).staleWithMembers = 3);
        blocked(
                "BreakerOpen",
                s -> hungInAStorm(s, 600).members =
                        new Members(Startup.DONE, OptionalLong.empty(), 0, false, false, true));
    }

    @Test
    void repairIsWantedWhateverBlocksItExceptAnOwnersWish() {
        assertThat(situation(s -> s.failed().maintenance = true).isWanted()).isTrue();
        assertThat(situation(s -> s.failed().unhealthy = 3).isWanted()).isTrue();
        assertThat(situation(s -> s.node().probed(1, 1, 1)).isWanted()).isTrue();

        assertThat(situation(s -> s.policy.mode(Mode.OBSERVE)).isWanted()).isFalse();
        assertThat(situation(s -> s.policy.mode(Mode.DRY_RUN)).isWanted()).isFalse();
        assertThat(situation(s -> s.policy.paused("an upgrade")).isWanted()).isFalse();
        assertThat(situation(s -> s.policy.pod(PodAction.NONE)).isWanted()).isFalse();
        assertThat(situation(s -> s.pod.excluded(true)).isWanted()).isFalse();
        assertThat(situation(s -> s.nodeExcluded = true).isWanted()).isFalse();
    }

    @Test
    void repairIsNotWantedForAStartARecoveryOrANodeThatWorks() {
        assertThat(situation(s -> own(s.failed(), Phase.PROTECTED, false)).isWanted())
                .isFalse();
        assertThat(situation(s -> own(s.failed(), Phase.PROTECTED, true)).isWanted())
                .isTrue();
        assertThat(situation(s -> s.selfReport = SelfReport.RECOVERED).isWanted())
                .isFalse();
        assertThat(situation(s -> s.burnt()).isWanted()).isFalse();
        assertThat(situation(s -> s.failed().node().nodeReady = ConditionStatus.TRUE)
                        .isWanted())
                .isFalse();
        assertThat(situation(s -> s.failed().faulty().node()).isWanted()).isTrue();
        assertThat(situation(s -> s.node().unschedulable = true).isWanted()).isFalse();
    }
}

package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Readiness;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.Rerun;
import dev.fusebox.operator.facts.UnreadyMark;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A repair is made only if it can help, and is then seen through. */
class HelpfulRepairTest {
    private static final Rerun WITH_INIT = new Rerun(true, 0, false, false, List.of());
    private static final Rerun INIT_FAILS = new Rerun(true, 0, true, true, List.of());
    private static final Rerun STILL_UNREADY = new Rerun(false, 0, false, true, List.of());

    /** The application has failed in a pod that can be restarted in place. */
    private static Scene failed(Stage stage, Rerun rerun) {
        Scene scene = new Scene().failed();
        scene.policy.pod(PodAction.RESTART);
        ContainerStart start = new ContainerStart(
                stage, Optional.empty(), 0, false, false, false, Optional.empty(), Readiness.ANSWERS, rerun);
        scene.pod
                .restartsInPlace(true)
                .containers(new PodFact.Containers(!stage.runs(), OptionalInt.empty(), 0, "", false, false, start));
        return scene;
    }

    /** Records the scene's repair, as the worker does. */
    private static Scene done(Scene scene) {
        RepairHistory before = scene.history.orElseThrow();
        scene.history = scene.situation().missingEntry(before).map(entry -> before.with(entry, scene.policy.policy()));
        return scene;
    }

    /** The pod's restart has used up maxActions, and has led to that state. */
    private static Scene afterRestart(Stage stage, Rerun rerun, boolean crashLoop) {
        Scene first = failed(Stage.STARTED, Rerun.PLAIN);
        first.policy.maxActions(1);
        Scene scene = failed(stage, rerun);
        scene.policy.maxActions(1);
        scene.history = done(first).history;
        scene.selfReport = Evidence.SelfReport.NOTHING;
        scene.members = members(
                new Startup(stage == Stage.DOWN ? Startup.Phase.DOWN : Startup.Phase.PROTECTED, crashLoop), true);
        return scene;
    }

    private static Members members(Startup own, boolean hasServed) {
        return new Members(own, OptionalLong.empty(), 0, false, false, hasServed);
    }

    private static String decision(Scene scene) {
        RepairSituation situation = scene.situation();
        return situation.blockedBy().map(Reason::text).orElse(situation.action().name());
    }

    @Test
    void restartThatStrandsItsPodIsFollowedByAnEvictionThatNeedsNoBudgetAndNoCalm() {
        Scene scene = afterRestart(Stage.DOWN, INIT_FAILS, false);
        scene.unhealthy = 3;

        assertThat(decision(scene)).isEqualTo("Evict");
        scene.policy.paused("an upgrade");
        assertThat(decision(scene)).isEqualTo("Paused");
    }

    @Test
    void restartInACrashLoopIsFollowedByAnEvictionOnlyWhenAContainerHasEndedAgain() {
        assertThat(decision(afterRestart(Stage.DOWN, STILL_UNREADY, true))).isEqualTo("Evict");
        assertThat(decision(afterRestart(Stage.PREPARING, STILL_UNREADY, true))).isEqualTo("CrashLoop");
        assertThat(decision(afterRestart(Stage.DOWN, STILL_UNREADY, false))).isNotEqualTo("Evict");
    }

    @Test
    void podThatWasReadyAfterItsRestartIsNotEvictedForALaterCrashLoop() {
        assertThat(decision(afterRestart(Stage.DOWN, Rerun.PLAIN, true))).isEqualTo("CrashLoop");
    }

    @Test
    void onlyAPodWithoutInitContainersIsRestartedWithoutTheRightToEvict() {
        Scene plain = failed(Stage.STARTED, Rerun.PLAIN);
        Scene withInit = failed(Stage.STARTED, WITH_INIT);
        assertThat(decision(withInit)).isEqualTo("Restart");

        plain.ordinaryRights = false;
        withInit.ordinaryRights = false;
        assertThat(decision(plain)).isEqualTo("Restart");
        assertThat(decision(withInit)).isEqualTo("RestartMayStrand");
    }

    @Test
    void livenessProbeGoesFirstOnlyWhileItCanBeQuickerThanTheRepair() {
        assertThat(decision(withLiveness(false, 51))).isEqualTo("Restart");
        assertThat(decision(withLiveness(false, 50))).isEqualTo("LivenessProbeFirst");
        assertThat(decision(withLiveness(true, 350))).isEqualTo("LivenessProbeFirst");
        assertThat(decision(withLiveness(true, 351))).isEqualTo("Restart");
        assertThat(decision(withLiveness(true, 30))).as("its time is over").isEqualTo("Restart");
    }

    private static Scene withLiveness(boolean runsInit, int seconds) {
        return failed(Stage.STARTED, new Rerun(runsInit, seconds, false, false, List.of()));
    }

    @Test
    void silentNodesElsewhereHoldBackAnEvictionButNoRestartInPlace() {
        Scene scene = failed(Stage.STARTED, Rerun.PLAIN);
        scene.staleWithMembers = 3;
        assertThat(decision(scene)).isEqualTo("Restart");

        scene.policy.pod(PodAction.EVICT);
        assertThat(decision(scene)).isEqualTo("BreakerOpen");
    }

    @Test
    void serverThatAnswersItsReadinessProbeStaysForItsSilentAgentUnlessItsNetworkIsSilentToo() {
        assertThat(decision(withSilentAgent(Readiness.ANSWERS))).isEqualTo("ServerStillAnswers");
        assertThat(decision(withSilentAgent(Readiness.UNPROBED))).isEqualTo("Evict");

        Scene cutOff = withSilentAgent(Readiness.ANSWERS);
        cutOff.pod.marked(new UnreadyMark(UnreadyMark.Cause.SILENT, Scene.NOW));
        assertThat(decision(cutOff)).isEqualTo("Evict");
    }

    @Test
    void probeThatOnlyConnectsKeepsAPodWithASilentAgentForTenMinutes() {
        assertThat(decisionAfter(599, withSilentAgent(Readiness.LISTENS))).isEqualTo("ServerStillAnswers");
        assertThat(decisionAfter(600, withSilentAgent(Readiness.LISTENS))).isEqualTo("Evict");
        assertThat(decisionAfter(600, withSilentAgent(Readiness.ANSWERS))).isEqualTo("ServerStillAnswers");
    }

    @Test
    void silentPodOnAWorkingNodeGetsTheTimeOfItsStartupProbeUpToTenMinutes() {
        assertThat(decisionAfter(119, silent(120))).isEqualTo("WithinStartTime");
        assertThat(decisionAfter(120, silent(120))).isEqualTo("Evict");
        assertThat(decisionAfter(599, silent(900))).isEqualTo("WithinStartTime");
        assertThat(decisionAfter(600, silent(900))).isEqualTo("Evict");
    }

    @Test
    void podThatReportsItsFailureOrHasLostItsNodeDoesNotGetThatTime() {
        Scene reporting = silent(120);
        reporting.selfReport = Evidence.SelfReport.FAILED;
        assertThat(decision(reporting)).isEqualTo("Evict");

        Scene lost = silent(120);
        lost.lease = Lease.EXPIRED;
        assertThat(decision(lost)).isEqualTo("Evict");
    }

    @Test
    void markedPodGetsThatTimeOnlyIfItsSuccessorWouldHaveTheSameNode() {
        Scene scene = silent(120);
        scene.pod.marked(new UnreadyMark(UnreadyMark.Cause.SILENT, Scene.NOW));

        assertThat(decision(scene)).isEqualTo("Evict");
        assertThat(decision(scene.ownedBy("DaemonSet"))).isEqualTo("WithinStartTime");
    }

    private static String decisionAfter(int failedSeconds, Scene scene) {
        scene.failedSeconds = failedSeconds;
        return decision(scene);
    }

    private static Scene withSilentAgent(Readiness readiness) {
        return silent(readiness, 0);
    }

    private static Scene silent(int probeSeconds) {
        return silent(Readiness.UNPROBED, probeSeconds);
    }

    private static Scene silent(Readiness readiness, int probeSeconds) {
        Scene scene = new Scene().frozen().ownedBy("Deployment");
        scene.spec.type(GroupType.CLUSTERED_SERVICE);
        ContainerStart start = new ContainerStart(
                Stage.STARTED,
                Optional.empty(),
                probeSeconds,
                false,
                true,
                false,
                Optional.empty(),
                readiness,
                Rerun.PLAIN);
        scene.pod.containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", false, false, start));
        return scene;
    }

    @Test
    void secondSilentPodOfANodeIsEvictedOnlyIfItHasServedAndThenCountsOfItsOwn() {
        Scene second = new Scene().frozen();
        RepairHistory.Entry own =
                second.situation().missingEntry(second.history.orElseThrow()).orElseThrow();
        RepairHistory.Entry ofPredecessor =
                new RepairHistory.Entry(own.id(), own.action(), "predecessor", Scene.NOW.minusSeconds(90));
        second.history = second.history.map(history -> history.with(ofPredecessor, second.policy.policy()));

        second.members = members(Startup.DONE, false);
        assertThat(decision(second)).isEqualTo("RepairDidNotHelp");

        second.members = members(Startup.DONE, true);
        assertThat(decision(second)).isEqualTo("Evict");
        assertThat(done(second).history.orElseThrow().actions()).containsExactly(own, ofPredecessor);
    }
}

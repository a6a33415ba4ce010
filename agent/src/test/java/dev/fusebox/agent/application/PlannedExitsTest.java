package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When the end of a lifeline is reported, and as what. */
class PlannedExitsTest {
    private static final Notice LEFT = new Notice.MemberLeft(new GroupEpoch("g", 1), new MemberId("other"));
    private static final Notice BURNT = new Notice.FuseBurnt(
            new GroupEpoch("g", 1), BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), new MemberId("self"), ""), 0);

    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final List<String> reported = agent.reported;
    private final ApplicationHealth health = new ApplicationHealth(agent);
    private final Deque<Runnable> lifelines = new ArrayDeque<>();

    private void open() {
        lifelines.add(health.lifelineOpened(new Caller("", false)));
    }

    private void close() {
        lifelines.remove().run();
    }

    private void roster(long epoch, long revision, String... ids) {
        GroupEpoch groupEpoch = new GroupEpoch("g", epoch);
        List<RosterMember> members = Stream.of(ids)
                .map(id -> new RosterMember(new MemberId(id), id, "127.0.0.1:1", id, "", 1))
                .toList();
        agent.rosters =
                List.of(new Roster(groupEpoch, revision, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false));
        health.onNotice(new Notice.RosterAcknowledged(groupEpoch, revision), 0);
    }

    @Test
    void closedLifelineIsAFailureAtOnceWhenNoMemberLeftRecently() {
        open();
        close();
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void closedLifelineAfterAPeersLeaveIsALeaveIfThePreStopHookFollowsSoon() {
        open();
        health.onNotice(LEFT, 0);
        close();
        agent.run(700);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void memberLeavesWhenTheLastLifelineOfATerminatingPodCloses() {
        open();
        open();
        health.terminationBegins();
        assertThat(reported).containsExactly("well", "well");
        close();
        agent.run(60_000);
        assertThat(reported).containsExactly("well", "well");
        close();
        assertThat(reported).containsExactly("well", "well", "leave");
    }

    @Test
    void preStopHookExcusesAJustClosedLifelineWhileAnotherIsStillOpen() {
        open();
        open();
        close();
        agent.run(50);
        health.terminationBegins();
        assertThat(reported).containsExactly("well", "well", "failing", "well");
        close();
        assertThat(reported).endsWith("well", "leave");
    }

    @Test
    void closedLifelineIsALeaveIfAnExecPreStopHookFollowsWithin300Ms() {
        agent.execHook = true;
        open();
        close();
        agent.run(299);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void closedLifelineIsAFailureIfNoExecPreStopHookFollowsWithin300Ms() {
        agent.execHook = true;
        open();
        close();
        agent.run(299);
        assertThat(reported).containsExactly("well");
        agent.run(1);
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void httpPreStopHookDelaysALifelineFailureByAtMostTwoMinutes() {
        open();
        health.onNetworkPrestop();
        agent.run(20_000);
        close();
        agent.run(99_999);
        assertThat(reported).containsExactly("well");
        assertThat(health.leaving()).isTrue();
        agent.run(1);
        assertThat(reported).containsExactly("well", "failing");
        assertThat(health.leaving()).isFalse();
    }

    @Test
    void httpPreStopHookExcusesALifelineThatClosedJustBeforeIt() {
        open();
        close();
        agent.run(50);
        health.onNetworkPrestop();
        agent.run(60_000);
        assertThat(reported).containsExactly("well", "failing", "well");
        assertThat(health.leaving()).isTrue();
    }

    @Test
    void repeatedHttpPreStopHooksDoNotDelayALifelineFailureFurther() {
        open();
        health.onNetworkPrestop();
        close();
        agent.run(60_000);
        health.onNetworkPrestop();
        agent.run(60_000);
        assertThat(reported).containsExactly("well", "failing");
    }

    /** Models an application that starts over after each burn. */
    @Test
    void lifelineReopenedAfterAnHttpPreStopHookIsMonitoredAsBefore() {
        open();
        health.onNetworkPrestop();
        health.onNotice(BURNT, 0);
        close();
        agent.run(5);
        open();
        agent.run(200_000);
        assertThat(reported).containsExactly("well", "well");
        close();
        assertThat(reported).containsExactly("well", "well", "failing");
    }

    @Test
    void closedLifelineAfterAPeersLeaveIsAFailureIfNoHookFollowsWithin800Ms() {
        open();
        health.onNotice(LEFT, 0);
        close();
        agent.run(799);
        assertThat(reported).containsExactly("well");
        agent.run(1);
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void lifelineReopenedDuringTheWaitForAPreStopHookCountsAsACrash() {
        open();
        health.onNotice(LEFT, 0);
        close();
        agent.run(400);
        open();
        agent.run(140);
        assertThat(reported).as("no peer knows yet").containsExactly("well", "failing");
        health.onNotice(BURNT, 0);
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "failing", "well");
    }

    @Test
    void lifelineReopenedJustAfterTheWaitForAPreStopHookCountsAsACrash() {
        open();
        health.onNotice(LEFT, 0);
        close();
        agent.run(850);
        open();
        assertThat(reported).containsExactly("well", "failing");
        agent.run(1_000);
        assertThat(reported).as("no notification while forming").containsExactly("well", "failing", "well");
    }

    @Test
    void lifelineReopenedWithinMillisecondsAfterAPeersLeaveIsNotAFailure() {
        open();
        health.onNotice(LEFT, 0);
        close();
        agent.run(20);
        open();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "well");
    }

    @Test
    void closedLifelineFailsAtOnceAgainThirtySecondsAfterAPeersLeave() {
        open();
        open();
        reported.clear();
        health.onNotice(LEFT, 0);
        agent.run(20_000);
        health.onNotice(LEFT, 0);
        agent.run(29_999);
        close();
        assertThat(reported).isEmpty();
        agent.run(1_000);
        close();
        assertThat(reported).containsExactly("failing", "failing");
    }

    @Test
    void deletionOfACrashedPeerDoesNotDelayReportingAClosedLifeline() {
        MemberId crashed = new MemberId("other");
        Verdict verdict = new Verdict(crashed, VerdictKind.APPLICATION_FAILED, false, "");
        open();
        health.onNotice(new Notice.MemberFailed(new GroupEpoch("g", 1), verdict, 0, 0, 0), 0);
        agent.run(4_000);
        health.onNotice(new Notice.MemberLeft(new GroupEpoch("g", 2), crashed), 0);
        close();
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void peersLeavingToRestartAfterABurnDoNotDelayReportingAClosedLifeline() {
        open();
        health.onNotice(BURNT, 0);
        health.onNotice(LEFT, 0);
        close();
        assertThat(reported).containsExactly("well", "failing");
    }

    @Test
    void lifelineOpenedAfterThePreStopHookClosesAsALeave() {
        health.terminationBegins();
        open();
        close();
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void preStopHookJustAfterAClosedLifelineTurnsTheFailureIntoALeave() {
        open();
        close();
        health.terminationBegins();
        assertThat(reported).startsWith("well", "failing", "leave");
    }

    @Test
    void rosterRevisionThatDropsAMemberDelaysReportingAClosedLifeline() {
        roster(1, 1, "self", "other");
        roster(1, 2, "self");
        open();
        close();
        assertThat(reported).containsExactly("well");
    }

    @Test
    void smallerRosterOfANewEpochDoesNotDelayReportingAClosedLifeline() {
        roster(1, 1, "self", "other");
        roster(2, 2, "self");
        open();
        close();
        assertThat(reported).containsExactly("well", "failing");
    }
}

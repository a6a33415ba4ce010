package dev.fusebox.lab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.sim.report.RunReport;
import dev.fusebox.lab.sim.report.RunReport.FaultReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Injects each kind of fault alone, and checks its effect through the members' reactions. */
class FaultsTest {
    @Test
    void simulationWithoutFaultsProducesNoVerdictsAndNoBurns() {
        RunReport report = run("", 30);

        assertThat(report.burns().told()).isZero();
        assertThat(report.verdicts().aboutFaulty()).isZero();
        assertThat(report.cuts()).isEmpty();
        assertThat(report.traffic().messagesPerMemberPerSecond()).isBetween(20.0, 40.0);
    }

    @Test
    void simulatedHostCrashIsNotifiedToAllSurvivorsWithinASecond() {
        FaultReport crash = first(run("- {at: 10s, crash: [m3]}", 60));

        assertThat(crash.firstVerdictMillis().orElseThrow()).isBetween(400.0, 800.0);
        assertThat(crash.notice().missing()).isZero();
        assertThat(crash.notice().last().orElseThrow()).isLessThan(1_000);
    }

    @Test
    void simulatedProcessKillIsSuspectedAndDeclaredAtOnce() {
        RunReport report = run("- {at: 10s, kill: [m3]}", 60);

        assertThat(first(report).firstSuspicionMillis().orElseThrow()).isLessThan(10);
        assertThat(first(report).firstVerdictMillis().orElseThrow()).isLessThan(10);
        assertThat(report.cuts()).containsExactly(new RunReport.Cut(List.of("m3"), 7));
        assertThat(report.outcome().faultyKept()).isEmpty();
    }

    @Test
    void simulatedRestartWithoutStateBurnsTheEpochAndRemovesNoHealthyMember() {
        RunReport report = run("- {at: 10s, restart: [m3]}", 60);

        assertThat(first(report).notice().last().orElseThrow()).isLessThan(50);
        assertThat(report.outcome().healthyRemoved()).isEmpty();
    }

    @Test
    void simulatedRestartWithPersistedStateDoesNotBurnTheEpoch() {
        RunReport report = run("- {at: 10s, restart: [m3], keepState: true}", 60);

        assertThat(report.burns().told()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void simulatedSuspendedHostLearnsOfTheBurnOnResumingWhileTheOperatorIsDown(boolean clockStops) {
        RunReport report = run(
                "- {at: 10s, until: 20s, suspend: [m7], clockStops: " + clockStops + "}\n- {at: 15s, operator: down}",
                23);

        assertThat(first(report).firstVerdictMillis().orElseThrow()).isBetween(400.0, 800.0);
        assertThat(report.burns().told()).isEqualTo(8);
        assertThat(report.invariantsViolated()).isEmpty();
    }

    @Test
    void simulatedFrozenProcessIsDeclaredFailedAfterAboutTwoSeconds() {
        RunReport report = run("- {at: 10s, until: 14s, pause: [m3]}", 60);

        assertThat(first(report).firstSuspicionMillis().orElseThrow())
                .as("its host takes connections")
                .isBetween(1_800.0, 2_200.0);
        assertThat(first(report).firstVerdictMillis().orElseThrow()).isBetween(2_000.0, 2_500.0);
        assertThat(report.burns().told()).isEqualTo(8);
        assertThat(report.outcome().healthyRemoved()).isEmpty();
    }

    @Test
    void simulatedMembersThatPauseFor300MillisecondsEachSecondAreNotDeclaredFailed() {
        RunReport report =
                run("- {at: 10s, until: 20s, blink: {members: [m3, m4], stopped: 300ms, running: 700ms}}", 60);

        assertThat(report.verdicts().aboutFaulty()).isZero();
        assertThat(report.burns().told()).isZero();
    }

    @Test
    void simulatedCpuStarvationAppearsInTheTimelineAtItsStartAndEnd() {
        String timeline =
                Scenarios.timeline(yaml("- {at: 10s, until: 11s, starve: {members: [m3], cost: 40ms}}", 12), 1);

        List<Double> heard = timeline.lines()
                .filter(l -> l.contains("fault"))
                .map(l -> Double.parseDouble(l.strip().split(" ", 2)[0]))
                .toList();
        assertThat(heard).startsWith(10_000.0, 11_000.0);
    }

    /** The operator learns of the failure only when it is back, and by then the pod is ready again. */
    @Test
    void operatorBackFromAnOutageKeepsAMemberThatFailedAndRecoveredMeanwhile() {
        RunReport report =
                run("- {at: 10s, until: 20s, application: [m3]}\n- {at: 9s, until: 20s, operator: down}", 60);

        assertThat(report.burns().told()).isEqualTo(8);
        assertThat(report.outcome().healthyRemoved()).isEmpty();
    }

    @Test
    void simulatedMemberThatCannotReceiveDeclaresItselfIsolated() {
        // A running operator would inform m3 of the next epoch first.
        String timeline = Scenarios.timeline(
                yaml("- {at: 10s, until: 20s, dropIngress: [m3]}\n- {at: 9s, until: 20s, operator: down}", 15), 1);

        assertThat(timeline).containsPattern("m3 +MemberFailed.*subject=m3, kind=ISOLATED");
    }

    @Test
    void simulatedMemberThatCannotSendIsDeclaredUnreachableByItsPeers() {
        String timeline = Scenarios.timeline(yaml("- {at: 10s, until: 20s, dropEgress: [m3]}", 15), 1);

        assertThat(timeline).containsPattern("m[^3] +MemberFailed.*subject=m3, kind=UNREACHABLE");
    }

    @Test
    void simulatedBriefPeriodicPacketLossDoesNotBurnTheEpoch() {
        RunReport report = run("- {at: 10s, until: 30s, dropIngress: [m3], on: 100ms, off: 5s}", 60);

        assertThat(report.burns().told()).isZero();
    }

    @Test
    void simulatedBrokenLinkIsReportedAndNeitherEndIsDeclaredFailed() {
        RunReport report = run("- {at: 10s, until: 20s, link: [m3, m5]}", 60);

        assertThat(report.links())
                .isSubsetOf(new RunReport.BadLink("m3", "m5"), new RunReport.BadLink("m5", "m3"))
                .isNotEmpty();
        assertThat(report.verdicts().aboutFaulty()).isZero();
    }

    /** Helpers connect and get a reply before the round ends, even if every link is slow. */
    @Test
    void simulatedBrokenLinkDoesNotBurnTheEpochOnAHighLatencyNetwork() {
        String slow = """
                members: 4
                duration: 60s
                network: {delay: 12ms, jitter: 4ms}
                faults: [{at: 10s, until: 40s, link: [m1, m3]}]
                """;

        assertThat(Scenarios.run(slow, 1).burns().told()).isZero();
    }

    @Test
    void simulatedLinkFaultGivesDifferentRunsForItsTwoDirections() {
        assertThat(run("- {at: 10s, until: 20s, link: [m3, m5], direction: forward}", 30)
                        .hash())
                .isNotEqualTo(run("- {at: 10s, until: 20s, link: [m3, m5], direction: back}", 30)
                        .hash());
    }

    @Test
    void bothSidesOfASimulatedPartitionAreNotifiedWithinOneAndAHalfSeconds() {
        RunReport report = run("- {at: 10s, until: 20s, partition: [[m0, m1, m2, m3, m4, m5], [m6, m7]]}", 60);

        assertThat(first(report).notice().missing()).isZero();
        assertThat(first(report).notice().last().orElseThrow()).isLessThan(1_500);
        assertThat(report.burns().told()).isGreaterThanOrEqualTo(8);
    }

    @Test
    void simulatedMemberWhoseMessagesAreFiveSecondsLateIsDeclaredFailed() {
        FaultReport delay = first(run("- {at: 10s, until: 20s, delay: {members: [m3], add: 5s}}", 60));

        assertThat(delay.firstVerdictMillis().orElseThrow()).isBetween(400.0, 900.0);
    }

    @Test
    void simulatedClockDriftAndClockJumpDoNotBurnTheEpoch() {
        RunReport report = run("- {at: 10s, until: 40s, clock: {members: [m3], rate: 1.05, jump: -30s}}", 60);

        assertThat(report.burns().told()).isZero();
        assertThat(report.hash()).isNotEqualTo(run("", 60).hash());
    }

    @Test
    void falseVotesOfOneLyingMemberCauseNoVerdictOnAHealthyMember() {
        String yaml = yaml("- {at: 10s, until: 12s, lie: {members: [m3], about: [m5], say: accuse}}", 20);

        assertThat(Scenarios.timeline(yaml, 1))
                .containsPattern("m[0-9] +hears from m3: m3 about m5.*Vote\\[levelMilli=");
        assertThat(Scenarios.run(yaml, 1).verdicts().healthyAboutHealthy()).isZero();
    }

    @Test
    void falseVouchesOfOneLyingMemberDoNotPreventTheVerdictOnACrashedMember() {
        String yaml = yaml("""
                - {at: 9s, until: 20s, lie: {members: [m3], about: [m5], say: vouch}}
                - {at: 10s, crash: [m5]}""", 60);

        assertThat(Scenarios.timeline(yaml, 1)).containsPattern("m[0-9] +hears from m3: m3 about m5.*Vouch");
        assertThat(Scenarios.run(yaml, 1).faults().get(1).firstVerdictMillis().orElseThrow())
                .isLessThan(3_000);
    }

    @Test
    void simulatedFailureSignalNotifiesAllWithinFiveMillisecondsWithoutAVerdict() {
        FaultReport signal = first(run("- {at: 10s, signal: [m3]}", 60));

        assertThat(signal.notice().last().orElseThrow()).isLessThan(5);
        assertThat(signal.firstVerdictMillis()).isEqualTo(Optional.empty());
    }

    @Test
    void simulatedPlannedLeaveDoesNotBurnTheEpoch() {
        RunReport report = run("- {at: 10s, leave: [m3]}", 60);

        assertThat(report.burns().told()).isZero();
        assertThat(report.outcome().faultyKept()).isEmpty();
    }

    @Test
    void simulatedApplicationFailureNotifiesAllAndRemovesNoHealthyMember() {
        RunReport report = run("- {at: 10s, until: 20s, application: [m3]}", 60);

        assertThat(report.burns().told()).isEqualTo(8);
        assertThat(report.outcome().healthyRemoved()).isEmpty();
        assertThat(run("- {at: 10s, application: [m3]}", 40).outcome().healthyRemoved())
                .as("it is faulty until the end")
                .isEmpty();
    }

    /** One member returns while the operator finds out that another is gone. */
    @Test
    void simulatedMemberThatRecoversWhileTheGroupIsReformingStaysInTheGroup() {
        RunReport report = run("- {at: 10s, until: 23s, application: [m2]}\n- {at: 11s, crash: [m3]}", 60);

        assertThat(report.outcome().healthyRemoved()).isEmpty();
    }

    /** All messages from m3 are late: the operator knows that m3 is in the epoch, but the peers never learn it. */
    @Test
    void invariantsHoldWhenAMemberCrashesBeforePeersHearItJoinTheNewEpoch() {
        run("""
                - {at: 9900ms, until: 12s, delay: {members: [m3], add: 3s}}
                - {at: 10s, signal: [m0]}
                - {at: 10200ms, crash: [m3]}""", 90);
    }

    @Test
    void simulatedNewMembersAreAddedToTheRosterAndSeeAnIntactEpoch() {
        String timeline = Scenarios.timeline(yaml("- {at: 10s, join: [m8, m9]}", 20), 1);

        assertThat(timeline)
                .contains("revision 3 of [m0, m1, m2, m3, m4, m5, m6, m7, m8, m9]")
                .containsPattern("m9 +FuseIntact");
    }

    @Test
    void crashDuringAnOperatorOutageIsNotifiedButNoNewEpochStartsUntilItEnds() {
        String yaml = yaml("- {at: 10s, until: 30s, operator: down}\n- {at: 12s, crash: [m3]}", 120);
        String timeline = Scenarios.timeline(yaml, 1);

        assertThat(Scenarios.run(yaml, 1).faults().get(1).notice().last().orElseThrow())
                .isLessThan(1_000);
        assertThat(timeline.lines()
                        .filter(l -> l.contains("roster g#2"))
                        .findFirst()
                        .orElseThrow()
                        .strip())
                .matches("3[0-9]{4}\\..*|[4-6][0-9]{4}\\..*");
    }

    private static FaultReport first(RunReport report) {
        return report.faults().getFirst();
    }

    private static RunReport run(String faults, int seconds) {
        RunReport report = Scenarios.run(yaml(faults, seconds), 1);
        assertThat(report.invariantsViolated()).isEmpty();
        return report;
    }

    private static String yaml(String faults, int seconds) {
        return "members: 8\nduration: " + seconds + "s\nfaults:" + (faults.isEmpty() ? " []" : "\n" + faults) + "\n";
    }
}

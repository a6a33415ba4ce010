package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.ENDED;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job that asks for all repairs and can run on two pods. Its pod 1 has an agent of another release. */
class OldAgentsTest extends SupervisedGroupFixture {
    private static final GroupSpec REPAIRING = new TestingSpec()
            .minMembers(2)
            .detection(Detection.newBuilder().setHangBurnAfterSeconds(600).build())
            .policy(new TestingPolicy(Mode.ENFORCE).replace().policy())
            .spec();

    /** The pods run already when the operator hears the version, as after an upgrade. */
    private void runsWith(String release) {
        training(2);
        cluster.controller.spec(REPAIRING);
        version = release;
        attach(1, groupReport(1, 1, FuseState.INTACT));
        supervisors(RUNNING, 1);
        version = "0.7.0";
        cluster.run(100);
    }

    private void wrapAll() {
        Optional<WrappedCommand> wrapped =
                Optional.of(new WrappedCommand("app", Optional.of(new RankReport(true, false)), true));
        CommandFact command = new CommandFact(true, true, false, 0, Optional.empty(), wrapped, RunRules.NONE, false);
        List.of(0, 1, 2)
                .forEach(number -> change(number, pod -> pod.running(true).command(command)));
    }

    private void fails() {
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1, 2);
    }

    /** Lets supervisors wait that state no epoch, because they are new, or their agents are of 0.3.0. */
    private void waitWithoutEpoch(int... numbers) {
        SupervisorReports reports = SupervisorReports.newBuilder()
                .addReports(SupervisorReport.newBuilder().setState(WAITING))
                .build();
        for (int number : numbers) {
            cluster.agentStates.supervisors(uid(number), reports);
        }
    }

    private FailureGroupStatus status() {
        return StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH);
    }

    private Condition condition(String type) {
        return status().conditions.stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    private List<RunAdvice.Action> orders() {
        return cluster.controller.advice().values().stream()
                .map(RunAdvice::getAction)
                .toList();
    }

    /** The new leader hears the pods 0 and 2, and never pod 1. */
    private void newLeader(FailureGroupStatus stored) {
        VirtualCluster earlier = cluster;
        cluster = new VirtualCluster();
        cluster.pods.putAll(earlier.pods);
        cluster.controller = new GroupController(
                REPAIRING,
                StatusReader.stored(Optional.of(stored), cluster.nowNanos),
                cluster.agentStates,
                cluster.nowNanos);
        cluster.run(0);
        attach(0, groupReport(1, 1, FuseState.INTACT));
        attach(2, groupReport(1, 1, FuseState.INTACT));
        epochAfter(20_000, 0, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "v0.5.0", "0.5", "0.5.0_own-build"})
    void agentBefore060IsNamedInTheStatus(String release) {
        runsWith(release);

        assertThat(condition("Stalled").getStatus()).isEqualTo("True");
        assertThat(condition("Stalled").getReason()).isEqualTo("OldAgents");
        assertThat(condition("Stalled").getMessage())
                .isEqualTo("These pods have an agent older than 0.6.0: cart-1. Fusebox repairs nothing in this group,"
                        + " and leaves a failed job to its controller."
                        + " Replace these pods, so that they get the current agent.");
        assertThat(condition("RemediationAllowed").getReason()).isEqualTo("OldAgents");
        assertThat(status().problems.getFirst().reason).isEqualTo("OldAgents");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.6.0-rc1", "0.7.0", "0.10.0", "0.50.0", "1.5.0", "0.0.0-abc", "nightly", ""})
    void agentOfALaterOrUnknownReleaseStallsNothing(String release) {
        runsWith(release);
        wrapAll();
        assertThat(condition("Stalled").getStatus()).isEqualTo("False");

        fails();
        assertThat(epochAfter(3_000)).isEqualTo(2);
    }

    @Test
    void healthyJobKeepsRunningWithoutHardLeaseOrRestarts() {
        runsWith("0.5.0");
        wrapAll();
        epochAfter(60_000, 0, 1, 2);

        assertThat(cluster.state().life()).isEqualTo(new EpochState(1, Fuse.INTACT));
        assertThat(orders()).containsOnly(RunAdvice.Action.WAIT);
        Roster roster = cluster.rosters(0).getLast();
        assertThat(roster.getHardLeaseMilliseconds()).isZero();
        assertThat(roster.getRestartRule().getAllowed()).isFalse();
        assertThat(roster.getDetection().getHangBurnAfterSeconds()).isZero();
    }

    @Test
    void wrappedCommandsExitAfterAFailureAndThoseThatTheControllerStartsGetAnEpoch() {
        runsWith("0.5.0");
        wrapAll();
        fails();
        assertThat(epochAfter(10_000)).isEqualTo(1);
        assertThat(orders()).hasSize(3).containsOnly(RunAdvice.Action.EXIT);
        assertThat(lastStatus(0).getCannotBegin()).isFalse();

        waitWithoutEpoch(0, 1, 2);
        assertThat(epochAfter(3_000)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void handWrittenSupervisorsAreEndedAfterAFailureAndTheirSuccessorsGetAnEpoch(boolean statesEpoch) {
        runsWith(statesEpoch ? "0.5.0" : "0.3.0");
        fails();
        if (!statesEpoch) {
            waitWithoutEpoch(0, 1, 2);
        }
        assertThat(epochAfter(10_000)).isEqualTo(1);
        assertThat(List.of(0, 1, 2)).allMatch(number -> lastStatus(number).getCannotBegin());

        supervisors(ENDED, 0, 1, 2);
        cluster.run(0);
        assertThat(List.of(0, 1, 2)).noneMatch(number -> lastStatus(number).getCannotBegin());

        waitWithoutEpoch(0, 1, 2);
        assertThat(epochAfter(3_000)).isEqualTo(2);
    }

    @Test
    void survivorsOfALostOldPodExitAndNoEpochBeginsWithoutItUntilItIsDeleted() {
        runsWith("0.5.0");
        wrapAll();
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        losePod1();
        assertThat(epochAfter(10_000)).isEqualTo(1);
        assertThat(cluster.controller.advice().get(uid(0))).returns(RunAdvice.Action.EXIT, RunAdvice::getAction);

        waitWithoutEpoch(0, 2);
        assertThat(epochAfter(60_000)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).startsWith("cart-1 (its command may still run under an old agent");

        delete(1, 0);
        assertThat(epochAfter(10_000)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void groupIsProtectedAgainWhenItsLastOldPodHasFinishedOrIsGone(boolean finishes) {
        runsWith("0.5.0");
        delete(1, 30);
        supervisors(SupervisorReport.State.PAUSED, 1);
        cluster.run(100);
        assertThat(condition("Stalled").getReason()).isEqualTo("OldAgents");

        if (finishes) {
            change(1, pod -> pod.finished(true));
        } else {
            cluster.pods.remove(uid(1));
        }
        cluster.run(100);

        assertThat(condition("Stalled").getStatus()).isEqualTo("False");
        Roster roster = cluster.rosters(0).getLast();
        assertThat(roster.getHardLeaseMilliseconds()).isEqualTo(30_000);
        assertThat(roster.getRestartRule().getAllowed()).isTrue();
        assertThat(roster.getDetection().getHangBurnAfterSeconds()).isEqualTo(600);
    }

    @Test
    void eachNewLeaderTakesAnUnheardPodOfAStalledGroupForOldUntilItStatesItsVersion() {
        runsWith("0.5.0");
        wrapAll();
        newLeader(status());
        newLeader(status());
        assertThat(condition("Stalled").getMessage()).contains("may have an agent older than 0.6.0: cart-1. ");

        cluster.pods.put(
                uid(3),
                TestingPod.like(cluster.state().selected().getFirst(), uid(3))
                        .named("cart-3")
                        .fact());
        attach(1, groupReport(1, 1, FuseState.INTACT));
        cluster.run(100);
        assertThat(condition("Stalled").getStatus()).isEqualTo("False");
    }

    @ParameterizedTest
    @CsvSource({"0.5.0, OldAgents", "0.6.0, NotStalled"})
    void firstLeaderAfterAnUpgradeJudgesAnUnheardPodByTheStoredVersions(String stored, String reason) {
        runsWith("0.6.0");
        wrapAll();
        FailureGroupStatus status = status();
        assertThat(status.protection).isNotNull();
        status.protection.agentVersions = List.of(stored, "0.7.0");

        newLeader(status);

        assertThat(condition("Stalled").getReason()).isEqualTo(reason);
    }
}

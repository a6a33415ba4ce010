package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.Rerun;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.operator.rules.Startup.Phase;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What a group of three says about members that start, and about the pods that a failure has cost. */
class AvailabilityTest {
    private static final long MINUTE = 60_000;

    private VirtualCluster cluster = VirtualCluster.intact(3);
    private int probeSeconds = 600;

    private void container(int number, Stage stage, int restarts, boolean ready) {
        container(
                number,
                restarts,
                new ContainerStart(stage, Optional.empty(), probeSeconds, false, ready, false, Optional.empty()));
    }

    /** The pod's readiness probe has passed in this run. */
    private void probed(int number, boolean ready) {
        container(
                number,
                0,
                new ContainerStart(
                        Stage.STARTED,
                        Optional.empty(),
                        probeSeconds,
                        false,
                        ready,
                        !ready,
                        Optional.empty(),
                        ContainerStart.Readiness.ANSWERS,
                        Rerun.PLAIN));
    }

    private void container(int number, int restarts, ContainerStart start) {
        cluster.pods.computeIfPresent(
                uid(number),
                (uid, pod) -> TestingPod.like(pod)
                        .ready(start.ready() ? ConditionStatus.TRUE : ConditionStatus.FALSE)
                        .containers(
                                new PodFact.Containers(false, OptionalInt.empty(), restarts, "", false, false, start))
                        .fact());
        cluster.run(1);
    }

    private void check(int number, boolean passed) {
        cluster.agentStates.supervisors(
                uid(number),
                SupervisorReports.newBuilder()
                        .setChecksPassed(passed)
                        .setChecksPending(!passed)
                        .setMiss(passed ? SupervisorReports.Miss.MISS_UNSPECIFIED : SupervisorReports.Miss.REFUSED)
                        .build());
        cluster.run(1);
    }

    private void checkHasPassed(int number) {
        container(number, Stage.STARTED, 0, true);
        check(number, false);
        check(number, true);
    }

    private void join(int number) {
        cluster.attach(number);
        cluster.run(1);
        cluster.report(number, 1, FuseState.INTACT);
        cluster.run(1);
    }

    private String ready() {
        return StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH).conditions.stream()
                .filter(condition -> condition.getType().equals("Ready"))
                .map(ready -> ready.getStatus() + " " + ready.getReason() + ": " + ready.getMessage())
                .findFirst()
                .orElseThrow();
    }

    private boolean alerts() {
        return Integer.valueOf(0)
                .equals(StatusComposer.conditions(cluster.state()).get("Ready"));
    }

    private Startup startup(int number) {
        return cluster.state().availability().of(uid(number));
    }

    private String stall() {
        return cluster.state().remediation().stall().map(Stall::message).orElse("");
    }

    @Test
    void newMemberIsStartingWithoutAnAlertUntilItsProbeAndItsCheckHavePassed() {
        cluster.pod(3, true, false);
        container(3, Stage.PROBING, 0, false);
        check(3, false);
        join(3);
        check(3, false);
        assertThat(ready()).isEqualTo("False MembersStarting: 3 of 4 members are healthy. Starting: cart-3.");
        assertThat(alerts()).isFalse();

        container(3, Stage.STARTED, 0, true);
        assertThat(startup(3).phase()).isEqualTo(Phase.PROTECTED);

        check(3, true);
        assertThat(ready()).startsWith("True");
    }

    @Test
    void readyMemberWhoseCheckHasNeverPassedHasStartedAndSaysWhy() {
        probed(1, true);
        check(1, false);
        cluster.run(MINUTE);
        assertThat(startup(1).phase()).isEqualTo(Phase.UNCHECKED);
        assertThat(ready())
                .isEqualTo(
                        "False MembersMissing: 2 of 3 members are healthy. Has never passed the check (the connection is refused): cart-1.");
    }

    @Test
    void memberThatHasLostItsReadinessFailsAPendingCheckOnlyIfAnotherPassesIt() {
        probed(1, false);
        check(1, false);
        cluster.run(MINUTE);
        assertThat(startup(1).phase()).isEqualTo(Phase.UNCHECKED);

        checkHasPassed(2);
        assertThat(startup(1).phase()).isEqualTo(Phase.FAILS_CHECK);
    }

    @Test
    void memberThatIsNoLongerReadyIsNotHealthyAndBurnsNothing() {
        probed(1, false);
        cluster.run(MINUTE);
        assertThat(ready()).isEqualTo("False MembersMissing: 2 of 3 members are healthy. No longer ready: cart-1.");
        assertThat(cluster.state().incidents()).isEmpty();
        assertThat(cluster.state().cases()).isEmpty();

        probed(1, true);
        assertThat(ready()).startsWith("True");
    }

    @Test
    void checkThatPassedBeforeACrashDoesNotEndTheNextStart() {
        checkHasPassed(1);
        container(1, Stage.STARTED, 1, true);
        assertThat(ready()).isEqualTo("False MembersMissing: 2 of 3 members are healthy. Starting: cart-1.");
        assertThat(alerts()).isTrue();

        cluster.applicationFailed(1);
        cluster.run(9 * MINUTE);
        assertThat(startup(1).phase()).isEqualTo(Phase.PROTECTED);
        assertThat(stall()).isEmpty();

        cluster.run(MINUTE);
        assertThat(startup(1).phase()).isEqualTo(Phase.UNPROTECTED);
        assertThat(stall()).startsWith("Pod cart-1 has not started in the 600 s that its startup probe allows");

        cluster.agentStates.application(uid(1), ApplicationState.APPLICATION_HEALTHY);
        cluster.run(1);
        assertThat(ready()).startsWith("True");
        assertThat(stall()).isEmpty();
    }

    @Test
    void memberWhoseCheckNoLongerPassesAfterARestartOfItsAgentHasFailed() {
        checkHasPassed(1);
        cluster.run(1_000);
        cluster.nowNanos++;
        join(1);
        check(1, false);
        cluster.run(5_000);

        assertThat(startup(1).phase()).isEqualTo(Phase.FAILS_CHECK);
        assertThat(ready()).contains("Failing the check: cart-1");

        cluster.controller.wanted(OptionalInt.of(3));
        cluster.pod(1, true, true);
        cluster.run(1_000);
        assertThat(ready()).as("after its eviction").startsWith("False MembersMissing: 2 of 3");
    }

    @Test
    void newCheckOfAnOldContainerGetsTheTimeOfAStart() {
        checkHasPassed(1);
        cluster.run(60 * MINUTE);
        check(1, false);
        cluster.run(MINUTE);

        assertThat(startup(1).phase()).isEqualTo(Phase.PROTECTED);
        assertThat(stall()).isEmpty();
    }

    @Test
    void checkThatNeverPassesStallsTenMinutesAfterThePatienceIfThereIsNoStartupProbe() {
        probeSeconds = 0;
        container(1, Stage.STARTED, 0, true);
        check(1, false);
        cluster.run(10 * MINUTE + 29_000);
        assertThat(stall()).isEmpty();

        cluster.run(1_000);
        assertThat(stall())
                .startsWith(
                        "Pod cart-1 has never passed the group's application check, because the connection is refused");
    }

    @Test
    void initContainersStallTheGroupAfterThirtyMinutes() {
        container(1, Stage.PREPARING, 0, false);
        cluster.run(29 * MINUTE);
        assertThat(stall()).isEmpty();

        cluster.run(MINUTE);
        assertThat(stall()).startsWith("Pod cart-1 has not started in 30 minutes");
        assertThat(startup(1).phase()).isEqualTo(Phase.PROTECTED);
    }

    @Test
    void thirdRestartWithoutAWorkingRunIsACrashLoop() {
        container(1, Stage.STARTED, 7, true);
        container(1, Stage.DOWN, 9, false);
        assertThat(startup(1).crashLoop()).isFalse();

        container(1, Stage.DOWN, 10, false);
        assertThat(ready()).contains("Crashing again and again: cart-1");
    }

    @Test
    void crashedMemberWithoutProbeOrCheckIsStartingUntilItIsReady() {
        probeSeconds = 0;
        container(1, Stage.STARTED, 1, false);
        assertThat(ready()).contains("Starting: cart-1");

        container(1, Stage.STARTED, 1, true);
        assertThat(ready()).startsWith("True");
    }

    @Test
    void standbyThatIsNeverReadyRecoversFromACrash() {
        cluster = new VirtualCluster().pods(3);
        cluster.pods.computeIfPresent(
                uid(1),
                (uid, pod) -> TestingPod.like(pod).ready(ConditionStatus.FALSE).fact());
        cluster.formed();
        container(1, Stage.STARTED, 1, false);

        assertThat(ready()).startsWith("True");
    }

    @Test
    void failedMemberCountsAfterItsEvictionUntilTheOwnerWantsFewerPods() {
        cluster.controller.wanted(OptionalInt.of(3));
        container(2, Stage.DOWN, 0, false);
        cluster.pod(2, true, true);
        cluster.run(MINUTE);
        assertThat(ready()).startsWith("False MembersMissing: 2 of 3");

        cluster.pods.remove(uid(2));
        cluster.run(MINUTE);
        assertThat(ready()).endsWith("Pods still to be replaced or created: 1.");

        cluster.controller.wanted(OptionalInt.of(2));
        cluster.run(1);
        assertThat(ready()).startsWith("True");
    }

    @Test
    void newLeaderOfADegradedGroupMissesThePodAlsoIfItReadsTheReplicasLate() {
        cluster = VirtualCluster.intact(2);
        RestoredStatus stored = new RestoredStatus(
                cluster.state().life(),
                List.of(),
                List.of(),
                TimeLost.NONE,
                false,
                Optional.empty(),
                Attempts.EMPTY,
                true,
                false,
                Optional.empty(),
                Pace.UNKNOWN);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
        cluster.run(MINUTE);
        cluster.controller.wanted(OptionalInt.of(3));
        cluster.run(1);

        assertThat(ready()).startsWith("False MembersMissing: 2 of 3");
    }

    @Test
    void podThatLeavesAsPlannedIsNotMissed() {
        cluster.controller.wanted(OptionalInt.of(3));
        cluster.pod(2, true, true);
        cluster.run(1);

        assertThat(ready()).startsWith("True");
    }

    @Test
    void singleReplicaFormsAnEpochAloneUnlessMinMembersIsAboveTwo() {
        cluster = new VirtualCluster().pods(1);
        cluster.controller.wanted(OptionalInt.of(1));
        cluster.formed();
        assertThat(ready()).isEqualTo("True GroupIntact: The only member is healthy.");

        cluster = new VirtualCluster().pods(1);
        cluster.controller.spec(new TestingSpec().minMembers(3).spec());
        cluster.controller.wanted(OptionalInt.of(1));
        cluster.attachAll().run(MINUTE);
        cluster.run(MINUTE);
        assertThat(ready()).startsWith("False TooFewMembers");
    }

    @Test
    void firstPodOfAStatefulSetLoadsWithoutAStallUnlessItMayWaitForTheGroup() {
        probeSeconds = 0;
        cluster = new VirtualCluster().pods(1).attachAll();
        cluster.pods.replaceAll((uid, pod) -> TestingPod.like(pod).running(true).fact());
        cluster.controller.wanted(OptionalInt.of(3));
        container(0, Stage.STARTED, 0, false);
        cluster.run(10 * MINUTE);
        assertThat(ready()).startsWith("False MembersStarting: Starting: cart-0.");
        assertThat(stall()).isEmpty();

        cluster.agentStates.application(uid(0), ApplicationState.APPLICATION_HEALTHY);
        cluster.run(1);
        assertThat(stall()).contains("seems to start its pods one by one");
    }

    @Test
    void workloadThatWantsNoPodIsReady() {
        cluster.pods.clear();
        cluster.controller.wanted(OptionalInt.of(0));
        cluster.run(1);

        assertThat(ready()).isEqualTo("True ScaledToZero: The workload wants no pod.");
    }
}

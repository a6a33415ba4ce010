package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A labelled job of two pods, whose manifest states its ranks, while some or all of its pods lack the operator. */
class OperatorOutageTest {
    private static final int OUTAGE_SECONDS = 900;
    private static final FailurePolicy NEW_PODS = new FailurePolicy(false, 25, true, true, 0);
    private static final FailurePolicy NO_RETRY = new FailurePolicy(false, 0, false, false, 0);

    private final World world = new World(1, 4, UnattendedJob.GRANTS);
    private final Program program = new Program(world, 2);

    @AfterEach
    void closeWorld() {
        world.close();
    }

    private UnattendedJob add(SimOwner owner, String profile, FailurePolicy policy) {
        world.operators.busy = true;
        program.failsWithPeers = true;
        UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(owner, 2), profile, policy);
        job.job.statesRanksUnder = Optional.of(profile);
        job.job.saveSeconds = OptionalDouble.of(1);
        job.run(program);
        return job;
    }

    private UnattendedJob add(SimOwner owner) {
        return add(owner, "unattended", owner == SimOwner.JOB ? NEW_PODS : FailurePolicy.unlimited(owner));
    }

    private UnattendedJob addWithRestartsButNoRetry() {
        UnattendedJob job = add(SimOwner.JOB, "unattended", NO_RETRY);
        job.job.statesRestarts = true;
        return job;
    }

    private void await(BooleanSupplier goal, int seconds) {
        assertThat(world.runUntil(goal, seconds)).as(world::timeline).isTrue();
    }

    private void awaitWork(int seconds) {
        await(() -> program.steadySeconds() > 10, seconds);
    }

    private void assertNoCommandStarts(int seconds) {
        double before = program.startedAt();
        world.run(seconds);
        assertThat(program.startedAt()).as(world::timeline).isEqualTo(before);
    }

    private static boolean isCalledUnprotected(UnattendedJob job) {
        return job.group.status().path("problems").toString().contains("runs unprotected");
    }

    @Test
    void healthyJobThatPausesDuringAnOutageGoesOn() {
        UnattendedJob job = addWithRestartsButNoRetry();
        ProgramProbes.watch(world, job.job, program);
        awaitWork(90);
        world.operators.loseAll(OUTAGE_SECONDS);
        world.run(30);

        program.pause(150);
        world.run(OUTAGE_SECONDS + 60);

        assertThat(program.starts()).as(world::timeline).isOne();
        assertThat(job.works()).as(world::timeline).isTrue();
    }

    @Test
    void jobThatHangsDuringAnOutageRestartsWhenTheOperatorIsBack() {
        UnattendedJob job = addWithRestartsButNoRetry();
        ProgramProbes.watch(world, job.job, program);
        awaitWork(90);
        world.operators.loseAll(200);

        program.pause(Integer.MAX_VALUE);
        world.run(200);
        assertThat(job.runningCommands()).as(world::timeline).isEqualTo(2);

        awaitWork(120);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "RESTARTING_JOB_SET"})
    void jobThatCrashesDuringAnOutageRunsUnprotectedUntilItsNextFailure(SimOwner owner) {
        UnattendedJob job = add(owner);
        awaitWork(90);
        world.operators.loseAll(OUTAGE_SECONDS);
        double backAt = world.now() + OUTAGE_SECONDS;

        program.crash(job.workload.pod(0), Crash.EXCEPTION);
        assertNoCommandStarts(240);
        awaitWork(70);

        world.run(backAt + 90 - world.now());
        assertThat(program.starts()).as(world::timeline).isEqualTo(2);
        assertNextFailureRestoresProtection(job);
    }

    @Test
    void jobThatCrashesLateInAnOutageWaitsOnlyInItsNewPods() {
        UnattendedJob job = add(SimOwner.RESTARTING_JOB_SET);
        awaitWork(90);
        world.operators.loseAll(OUTAGE_SECONDS);
        world.run(130);

        program.crash(job.workload.pod(0), Crash.EXCEPTION);
        assertNoCommandStarts(120);
        awaitWork(50);
    }

    @Test
    void jobWithoutARetryOutwaitsAnOutageOfFiveMinutes() {
        UnattendedJob job = addWithRestartsButNoRetry();
        awaitWork(90);
        world.operators.loseAll(300);

        program.crash(job.workload.pod(0), Crash.EXCEPTION);
        assertNoCommandStarts(300);
        await(job::works, 120);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "STATEFUL_SET"})
    void jobThatStartsDuringAnOutageRunsUnprotectedUntilItsNextFailure(SimOwner owner) {
        world.operators.loseAll(OUTAGE_SECONDS);
        UnattendedJob job = add(owner);

        assertNoCommandStarts(120);
        awaitWork(30);

        world.run(OUTAGE_SECONDS);
        assertThat(program.starts()).as(world::timeline).isOne();
        assertNextFailureRestoresProtection(job);
    }

    private void assertNextFailureRestoresProtection(UnattendedJob job) {
        assertThat(isCalledUnprotected(job)).as(world::timeline).isTrue();
        program.crash(job.workload.pod(0), Crash.EXCEPTION);
        await(job::works, 120);
        await(() -> !isCalledUnprotected(job), 10);
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }

    @Test
    void commandThatNeedsItsRankKeepsWaiting() {
        world.operators.loseAll(300);
        UnattendedJob job = add(SimOwner.JOB);
        job.job.statesRanksUnder = Optional.empty();

        assertNoCommandStarts(300);
        await(job::works, 120);
    }

    @Test
    void othersFollowAPodThatNeverReachesTheOperatorAndCannotBeReplaced() {
        UnattendedJob job = add(SimOwner.JOB, "training", NEW_PODS);
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = pod.index() == 1);

        awaitWork(200);
        await(() -> isCalledUnprotected(job), 10);
    }

    @Test
    void podThatNeverReachesTheOperatorIsReplacedWhenTheOthersReportThatTheyNeedTheirRanks() {
        world.run(Limits.WARM_UP_SECONDS);
        UnattendedJob job = add(SimOwner.STATEFUL_SET);
        job.job.ignoresStatedRanks = true;
        awaitWork(90);
        List<SimPod> blocked = new ArrayList<>();
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = blocked.isEmpty() && blocked.add(pod));

        job.workload.pod(1).evict();

        // A pod that has never connected gets five minutes to start its agent.
        await(() -> !blocked.isEmpty() && blocked.getFirst().removedByOperator, 360);
        await(job::works, 120);
        assertThat(isCalledUnprotected(job)).as(world::timeline).isFalse();
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }

    @Test
    void jobThatWorksWithoutEverReachingTheOperatorLosesNoPod() {
        UnattendedJob job = add(SimOwner.JOB);
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = true);

        world.run(OUTAGE_SECONDS);

        assertThat(program.steadySeconds()).as(world::timeline).isGreaterThan(700);
        assertThat(world.referee.actions()).as(world::timeline).isEmpty();
    }

    @Test
    void podThatIsCutOffBeforeItReachesTheOperatorIsNotRemoved() {
        world.run(Limits.WARM_UP_SECONDS);
        UnattendedJob job = add(SimOwner.STATEFUL_SET);
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = pod.host == 1);
        world.run(20);
        SimPod unheard = job.workload.pod(1);
        assertThat(unheard.operatorBlocked).isTrue();

        world.isolate(List.of(unheard.node));
        world.run(500);

        assertThat(unheard.removedByOperator).as(world::timeline).isFalse();
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }

    @Test
    void podThatNoneOfThreeLeadersHasHeardIsNotRemoved() {
        UnattendedJob job = add(SimOwner.STATEFUL_SET);
        awaitWork(90);
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = true);
        job.workload.pod(1).evict();
        for (int change = 0; change < 2; change++) {
            world.run(50);
            world.operators.loseAll(1);
        }
        SimPod unheard = job.workload.pod(1);

        world.isolate(List.of(unheard.node));
        world.run(250);

        assertThat(unheard.removedByOperator).as(world::timeline).isFalse();
    }

    @Test
    void newLeaderReplacesALostPodThatAnEarlierLeaderHasHeard() {
        UnattendedJob job = add(SimOwner.STATEFUL_SET);
        awaitWork(90);
        world.operators.loseAll(30);

        job.workload.pod(1).node.powerOff();
        world.run(60);

        await(job::works, 240);
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }
}

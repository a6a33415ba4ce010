package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.GroupEpoch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job of three pods under {@code unattended}, whose epoch ends while no operator can hear of it. */
class UntoldBurnTest {
    private static final int PODS = 3;
    private static final int GRACE_SECONDS = 120;
    private static final int SAVE_SECONDS = 100;

    private final World world = new World(1, 5, UnattendedJob.GRANTS, 100);
    private final Program program = new Program(world, PODS);

    @SuppressWarnings("NullAway.Init") // Each test starts its job first.
    private UnattendedJob job;

    @AfterEach
    void noRankHasRunTwice() {
        try (world) {
            assertThat(job.violations()).as(world::timeline).isEmpty();
        }
    }

    private void start(SimOwner owner, int saveSeconds) {
        world.operators.busy = true;
        FailurePolicy policy = switch (owner) {
            case JOB -> FailurePolicy.RECOMMENDED_JOB;
            case JOB_SET -> FailurePolicy.RECOMMENDED_JOB_SET;
            case RESTARTING_JOB_SET -> new FailurePolicy(false, 0, false, false, 3);
            default -> FailurePolicy.unlimited(owner);
        };
        job = new UnattendedJob(
                world,
                new UnattendedJob.Shape(owner, PODS, 1, PODS, GRACE_SECONDS, false, false),
                "unattended",
                policy);
        job.job.statesRanksUnder = Optional.of("unattended");
        job.job.saveSeconds = OptionalDouble.of(saveSeconds);
        job.run(program);
        awaitWork(90);
    }

    private void loseOperatorFor(int seconds) {
        world.operators.loseAll(seconds);
        world.run(20);
    }

    private void await(BooleanSupplier goal, int seconds) {
        assertThat(world.runUntil(goal, seconds)).as(world::timeline).isTrue();
    }

    private void awaitWork(int seconds) {
        await(() -> program.steadySeconds() > 10, seconds);
    }

    private void crash() {
        program.crash(job.workload.pod(0), Crash.EXCEPTION);
        world.run(1);
    }

    @Test
    void saveOutlastsTheHardLeaseWhileAllMembersAnswer() {
        start(SimOwner.JOB, SAVE_SECONDS);
        loseOperatorFor(300);

        crash();
        world.run(SAVE_SECONDS - 5);

        assertThat(job.job.commands).as(world::timeline).hasSize(PODS);
    }

    @Test
    void saveOutlastsTheHardLeaseAfterAnotherMemberHasGone() {
        start(SimOwner.JOB, 1);
        loseOperatorFor(300);
        job.workload.pod(1).evict();
        await(() -> job.runningCommands() < PODS, 10);
        job.job.saveSeconds = OptionalDouble.of(SAVE_SECONDS);

        world.run(SAVE_SECONDS - 5);

        assertThat(job.job.commands).as(world::timeline).hasSize(PODS - 1);
    }

    @Test
    void saveEndsWithTheHardLeaseOnceAMemberHasToldTheOperator() {
        start(SimOwner.JOB, SAVE_SECONDS);
        job.group.pods().forEach(pod -> pod.operatorBlocked = true);
        world.run(25);
        crash();
        world.run(10);

        job.workload.pod(0).operatorBlocked = false;
        await(job.workload.pod(0)::hearsLeader, 30);
        world.run(32);

        assertThat(job.job.commands).as(world::timeline).allMatch(command -> command.pod.index() == 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"STATEFUL_SET", "PYTORCH_JOB"})
    void restartedContainersStepAsideAndTheNextFailureRestoresTheProtection(SimOwner owner) {
        start(owner, 1);
        loseOperatorFor(400);

        crash();
        awaitWork(150);
        world.run(400);
        assertThat(program.starts()).as(world::timeline).isEqualTo(2);

        program.failsWithPeers = true;
        crash();
        await(job::works, 120);
    }

    @Test
    void restartedContainersWaitIfAnOperatorMayHaveHeardOfTheBurn() {
        start(SimOwner.STATEFUL_SET, 10);
        crash();
        loseOperatorFor(400);

        world.run(370);
        assertThat(program.starts()).as(world::timeline).isOne();

        await(job::works, 120);
    }

    @Test
    void podThatHasSteppedAsideUnheardIsNotRemovedWhenItsNodeIsCutOff() {
        start(SimOwner.STATEFUL_SET, 1);
        loseOperatorFor(200);
        SimPod unheard = job.workload.pod(1);
        crash();
        awaitWork(150);

        world.isolate(List.of(unheard.node));
        world.run(900);

        assertThat(unheard.removedByOperator).as(world::timeline).isFalse();
    }

    @Test
    void memberThatHasAgreedIsNoWitnessAlthoughItHasNotSteppedAside() {
        start(SimOwner.STATEFUL_SET, 1);
        loseOperatorFor(200);
        SimPod unheard = job.workload.pod(1);
        crash();
        await(
                () -> job.group.pods().stream()
                        .allMatch(pod -> pod.asideMark.hasGivenUpWitness(new GroupEpoch(job.group.key(), 1))),
                150);

        world.isolate(List.of(unheard.node));
        world.run(600);

        assertThat(unheard.removedByOperator).as(world::timeline).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB", "JOB_SET", "RESTARTING_JOB_SET", "STATEFUL_SET", "LEADER_WORKER_SET"})
    void nodeThatIsLostDuringAnOutageIsLeftWhenTheOperatorIsBack(SimOwner owner) {
        start(owner, 1);
        program.failsWithPeers = true;
        loseOperatorFor(400);

        job.workload.pod(1).node.powerOff();
        world.run(380);

        awaitWork(800);
    }

    @Test
    void podsThatWorkOnBehindACutStayAlthoughAWitnessWasDeletedByForceDuringAnOutage() {
        start(SimOwner.JOB, 1);
        loseOperatorFor(60);
        List<SimPod> pods = job.group.pods();

        world.isolate(pods.stream().map(pod -> pod.node).toList());
        world.api.remove(pods.getFirst().path);
        world.run(600);

        assertThat(pods).as(world::timeline).noneMatch(pod -> pod.removedByOperator);
    }
}

package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.FOR_EVER;
import static dev.fusebox.operator.health.job.barrier.TestingFence.report;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.barrier.AwaitedPod.Reason;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which members show that the fuse of A burns. A is cut off at 10 s. */
class WitnessTest {
    private static final String NEW = "new";

    private final TestingFence job = running().at(10_000).detach(A);

    @Test
    void jobThatIsSilentAsAWholeMayRunForEver() {
        job.endEpoch().evaluate().at(500_000).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
        assertThat(job.awaited(A)).contains(Reason.UNWITNESSED);
        assertThat(job.fence.hasWitness(A)).isFalse();
    }

    @Test
    void leaseCountsFromHalfATimeoutBeforeALateWitness() {
        job.endEpoch().evaluate().at(50_000).burn(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(62_000);
        assertThat(job.fence.hasWitness(A)).isTrue();
    }

    @Test
    void memberHasAWitnessWhileAWorkingMemberIsAttached() {
        job.detach(B).detach(C).evaluate();
        assertThat(job.fence.hasWitness(A)).isTrue();

        job.detach(D).evaluate();
        assertThat(job.fence.hasWitness(A)).isFalse();
    }

    @Test
    void memberOfAnIntactEpochIsAWitnessOnceItIsHeardAfterThePodWasDropped() {
        job.drop(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);

        job.hear(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void excusedMemberIsNoWitness() {
        job.excused.add(B);
        job.drop(A).hear(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);

        job.lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void memberThatIsExcusedAfterTheEpochStaysAWitness() {
        job.endEpoch().evaluate();
        job.excused.add(B);
        job.burn(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void memberThatTheSpecNoLongerSelectsIsNoWitness() {
        job.change(B, pod -> pod.labels(Map.of())).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void memberThatFinishedBeforeTheBurnIsNoWitness() {
        job.says(B, supervisor(State.PAUSED)).evaluate().lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void memberThatPausesWithTheBurnIsAWitness() {
        job.says(B, supervisor(State.PAUSED)).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void memberThatSaysItHadLeftIsNoWitness() {
        job.endEpoch().says(B, report(FuseState.BURNT).setTookPart(false)).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void burnOfALaterEpochIsNoWitness() {
        job.endEpoch().evaluate().beginEpoch(2).drop(A).burn(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @ParameterizedTest
    @CsvSource({"false, 2, 0, true", "true, 1, 0, true", "true, 2, 1, true", "true, 2, 0, false"})
    void memberIsAWitnessIfItWasInTheFirstRosterOrHasRunACommand(
            boolean late, long revision, long commandEpoch, boolean witness) {
        job.members.add(NEW);
        job.joinedLate.addAll(late ? Set.of(NEW) : Set.of());
        job.add(NEW).attach(NEW, supervisor(State.WAITING).setEpoch(commandEpoch));
        job.says(NEW, report(FuseState.INTACT).setRevision(revision)).drop(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(witness ? 24_000 : FOR_EVER);
    }

    @Test
    void restartedAgentThatBurnsWhileAttachedIsAWitness() {
        job.says(B, supervisor(State.WAITING)).says(B, report(FuseState.BURNT));
        job.endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @ParameterizedTest
    @CsvSource({
        "ISOLATED, b, false, WAITING, 1, true",
        "ISOLATED, a, false, WAITING, 1, false",
        "UNREACHABLE, a, false, WAITING, 1, true",
        "UNREACHABLE, a, true, WAITING, 1, false",
        "REPORTED, a, false, RUNNING, 1, true",
        "REPORTED, a, false, RUNNING, 0, false"
    })
    void restartedAgentThatAttachesBurntIsAWitnessIfItsCauseOrCommandShowsThatItTookPart(
            VerdictKind verdict,
            String subject,
            boolean uncorroborated,
            State state,
            long commandEpoch,
            boolean witness) {
        Cause.Builder cause =
                Cause.newBuilder().setVerdict(verdict).addSubjects(subject).setUncorroborated(uncorroborated);
        job.attach(
                B,
                supervisor(state).setEpoch(commandEpoch),
                report(FuseState.BURNT).setCause(cause));
        job.endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(witness ? 24_000 : FOR_EVER);
    }

    @Test
    void podThatReportsItsOwnBurnNeedsNoWitness() {
        job.attach(A, supervisor(State.RUNNING), report(FuseState.BURNT).setTookPart(false));
        job.endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void restartedAgentThatKnowsOfNoSupervisorNeedsAWitness() {
        job.attach(A).endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void machineThatIsOffNeedsNoWitness() {
        job.endEpoch().evaluate().at(50_000).nodeOf(A, NodeState.OFF).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void groupWithoutSharedFateNeedsNoWitness() {
        job.spec.fate(Fate.NONE);
        job.drop(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void terminatingPodNeedsNoWitnessOnceANewPodHasAttached() {
        job.delete(A, 60).add(NEW).endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);

        job.attach(NEW, supervisor(State.WAITING)).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(72_000);
        assertThat(job.mayRunUntil(B)).isEqualTo(FOR_EVER);
    }
}

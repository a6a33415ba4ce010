package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.ENDED;
import static dev.fusebox.operator.health.job.barrier.TestingFence.FOR_EVER;
import static dev.fusebox.operator.health.job.barrier.TestingFence.leased;
import static dev.fusebox.operator.health.job.barrier.TestingFence.leasedAfterStart;
import static dev.fusebox.operator.health.job.barrier.TestingFence.request;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.stored;
import static dev.fusebox.operator.health.job.barrier.TestingFence.successor;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.Scheduling;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a leader stores, and how long the next one waits. A successor takes over at time 0. */
class SuccessionTest {
    private static final String GONE = "gone";

    private static void assertAwaitsUnseenPodUntil(TestingFence job, long millis) {
        assertThat(job.at(millis - 1).evaluate().awaitsUnseenPod()).isTrue();
        assertThat(job.at(millis).evaluate().awaitsUnseenPod()).isFalse();
    }

    private static Optional<StoredFence> withWitnesses(Optional<StoredFence> record) {
        return record.map(it -> new StoredFence(
                it.epoch(),
                it.pods(),
                it.fenceMilliseconds(),
                it.gracePeriodSeconds(),
                it.hardLeaseMilliseconds(),
                List.of("a", "b", "c", "d")));
    }

    /** Returns a group without an epoch, whose pod A was created that long before it. */
    private static TestingFence groupAfterItsPod(int seconds) {
        Scheduling created = new Scheduling(
                Set.of(),
                false,
                List.of(),
                Map.of(),
                Optional.of(Instant.ofEpochSecond(-seconds)),
                Optional.empty(),
                false);
        return new TestingFence().replace(Mode.ENFORCE).change(A, pod -> pod.scheduling(created));
    }

    @Test
    void groupThatComesWithItsPodsWaitsForNoPredecessor() {
        TestingFence job =
                groupAfterItsPod(30).attach(B, supervisor(State.WAITING)).evaluate();
        assertThat(job.awaitsUnseenPod()).isFalse();
        assertThat(job.fence.mayHaveStarted(A)).isFalse();
    }

    @Test
    void groupThatIsYoungerThanAPodWaitsAsALeaderWithoutARecord() {
        assertAwaitsUnseenPodUntil(
                groupAfterItsPod(31).attach(B, supervisor(State.WAITING)).evaluate(), 61_000);
    }

    @Test
    void groupThatIsYoungerThanAnUnheardPodNeedsAWitnessForItsCommand() {
        TestingFence job =
                groupAfterItsPod(31).attach(B, supervisor(State.WAITING)).evaluate();
        assertThat(job.at(3_600_000).evaluate().fence.mayRunUntilNanos(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void groupThatIsYoungerThanItsWorkloadWaitsAlthoughAllItsPodsAreNew() {
        RunRules rules = new RunRules(
                Optional.empty(),
                4,
                WorkloadState.RUNNING,
                false,
                false,
                false,
                false,
                false,
                Set.of(),
                false,
                NewPodRules.UNKNOWN,
                Optional.of(Instant.ofEpochSecond(-31)));
        TestingFence job = groupAfterItsPod(0).attach(B, supervisor(State.WAITING));
        job.change(A, pod -> pod.command(pod.fact().command().with(rules)));
        assertAwaitsUnseenPodUntil(job.evaluate(), 61_000);
    }

    @Test
    void leaderStoresItsPodsWithFenceTimeGracePeriodAndHardLease() {
        assertThat(running().toStore()).isEqualTo(withWitnesses(stored(14_000, 60, 0, A, B, C, D)));
        assertThat(leased().toStore()).isEqualTo(withWitnesses(stored(14_000, 60, 30_000, A, B, C, D)));
    }

    @Test
    void hardLeaseIsNotStoredIfOneCommandMayLackIt() {
        TestingFence job = leasedAfterStart().says(A, supervisor(State.WAITING)).evaluate();
        assertThat(job.toStore()).isEqualTo(withWitnesses(stored(14_000, 60, 0, A, B, C, D)));
    }

    @Test
    void waitingPodIsStoredOnceItsSupervisorHasReported() {
        TestingFence job = running().add("waiting").add("unheard");
        job.attach("waiting", supervisor(State.WAITING)).evaluate();
        assertThat(job.toStore()).isEqualTo(withWitnesses(stored(14_000, 60, 0, A, B, C, D, "waiting")));
    }

    @Test
    void deletedPodIsStoredWhileItsCommandMayRun() {
        TestingFence job = running().at(10_000).delete(A, 60).lose(A);
        assertThat(job.at(71_999).evaluate().toStore()).isEqualTo(withWitnesses(stored(14_000, 60, 0, A, B, C, D)));
        assertThat(job.at(72_000).evaluate().toStore()).isEqualTo(stored(14_000, 60, 0, B, C, D));
    }

    @Test
    void nothingIsStoredBeforeTheFirstEpoch() {
        TestingFence job =
                new TestingFence().attach(A, supervisor(State.WAITING)).evaluate();
        assertThat(job.toStore()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1996, true", "1997, false"})
    void recordHoldsAtMostTwoThousandPods(int besideTheFour, boolean isStored) {
        String[] gone =
                IntStream.range(0, besideTheFour).mapToObj(Integer::toString).toArray(String[]::new);
        TestingFence job = successor(stored(14_000, 60, 0, gone)).evaluate();
        assertThat(job.toStore().isPresent()).isEqualTo(isStored);
    }

    @Test
    void missingPodIsAwaitedForAHardLeaseAfterTheFirstReportOfAMember() {
        TestingFence job = successor(stored(14_000, 90, 30_000, A, GONE))
                .replace(Mode.ENFORCE)
                .evaluate();

        job.at(50_000).attach(A, supervisor(State.WAITING)).burn(A).evaluate();

        assertAwaitsUnseenPodUntil(job, 81_000);
    }

    @Test
    void successorThatFindsAllStoredPodsWaitsForNoOther() {
        TestingFence job = successor(stored(14_000, 60, 0, A, B, C, D)).evaluate();
        assertThat(job.awaitsUnseenPod()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "14000, 90, 30000, ENFORCE, 61000",
        "14000, 90, 30000, OBSERVE, 92000",
        "14000, 90, 0, ENFORCE, 92000",
        "14000, 5, 0, OBSERVE, 14000"
    })
    void missingPodIsAwaitedForTwoHardLeasesOrElseItsFenceTimeAndGracePeriod(
            long fenceTime, long graceSeconds, int lease, Mode mode, long until) {
        TestingFence job = successor(stored(fenceTime, graceSeconds, lease, A, GONE));
        assertAwaitsUnseenPodUntil(job.replace(mode), until);
    }

    @ParameterizedTest
    @CsvSource({"OBSERVE, 14000", "ENFORCE, 61000"})
    void successorWithoutARecordWaitsForTheFenceTimeOrTwoHardLeases(Mode mode, long until) {
        TestingFence job = successor(Optional.empty()).replace(mode);
        assertAwaitsUnseenPodUntil(job.attach(B, supervisor(State.WAITING)), until);
    }

    @Test
    void successorDoesNotWaitInAGroupWithoutSupervisors() {
        TestingFence job = successor(Optional.empty()).replace(Mode.ENFORCE).evaluate();
        assertThat(job.awaitsUnseenPod()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"b, 61000", "c, 14000", "stranger, 14000"})
    void successorLearnsOfAHardLeaseOnlyFromASurvivingWitness(String witness, long until) {
        TestingFence job = successor(Optional.empty()).deleteByForce(A);
        job.attach(B, supervisor(State.WAITING))
                .attach(C, supervisor(State.WAITING))
                .evaluate();
        job.deleteByForce(C).evaluate().lastAnswered(request(1), 0, witness);
        assertAwaitsUnseenPodUntil(job, until);
    }

    @Test
    void recordOfAnotherEpochCountsAsNone() {
        TestingFence job = successor(stored(90_000, 60, 0, A, B, C, D)).inherit(2, Fuse.BURNT);
        assertAwaitsUnseenPodUntil(job.attach(B, supervisor(State.WAITING)), 14_000);
    }

    @Test
    void waitBeginsAnewWhenALaterEpochOfAnotherLeaderAppears() {
        TestingFence job =
                successor(Optional.empty()).attach(B, supervisor(State.WAITING)).evaluate();
        job.at(10_000).inherit(2, Fuse.BURNT).evaluate();
        assertAwaitsUnseenPodUntil(job, 24_000);
    }

    @Test
    void waitBeginsWhenAGroupWithoutAnEpochLearnsOfOne() {
        TestingFence job =
                new TestingFence().attach(B, supervisor(State.WAITING)).evaluate();
        job.at(10_000).inherit(1, Fuse.BURNT).evaluate();
        assertAwaitsUnseenPodUntil(job, 24_000);
    }

    @Test
    void waitCountsFromTheEndOfATakeoverThatLackedTheRoster() {
        TestingFence job =
                successor(stored(14_000, 5, 0, GONE)).inherit(1, Fuse.INTACT).evaluate();
        job.at(10_000).endEpoch().evaluate();
        assertAwaitsUnseenPodUntil(job, 24_000);
    }

    @Test
    void successorPassesAMissingPodOnWhileItWaitsForIt() {
        TestingFence job = successor(stored(14_000, 90, 0, A, GONE));
        assertThat(job.evaluate().toStore()).isEqualTo(stored(14_000, 90, 0, A, B, C, D, GONE));
        assertThat(job.at(92_000).evaluate().toStore()).isEqualTo(stored(14_000, 60, 0, A, B, C, D));
    }

    @Test
    void successorWithoutARecordStoresNoneWhileItWaits() {
        TestingFence job = successor(Optional.empty()).attach(B, supervisor(State.WAITING));
        assertThat(job.at(13_999).evaluate().toStore()).isEmpty();
        assertThat(job.at(14_000).evaluate().toStore()).isEqualTo(stored(14_000, 60, 0, A, B, C, D));
    }

    @Test
    void unheardPodMayRunForEverIfItIsStoredOrItsSupervisedContainerRuns() {
        TestingFence job = successor(stored(14_000, 60, 0, A));
        job.unsupervised(A).unsupervised(C).containerRuns(D, false).evaluate();
        assertThat(List.of(A, B, C, D)).map(job::mayRunUntil).containsExactly(FOR_EVER, FOR_EVER, ENDED, ENDED);
    }

    @Test
    void podThatComesAfterTheTakeoverRunsNoOldCommand() {
        TestingFence job =
                successor(stored(14_000, 60, 0, A)).evaluate().add("new").evaluate();
        assertThat(job.fence.mayHaveStarted("new")).isFalse();
    }

    @Test
    void onlyAStoredPodIsKnownToHoldTheHardLease() {
        TestingFence job = successor(stored(14_000, 60, 30_000, A, B)).replace(Mode.ENFORCE);
        job.delete(A, 300).delete(C, 300).evaluate();
        job.at(10_000).attach(B, supervisor(State.WAITING)).burn(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
        assertThat(job.mayRunUntil(C)).isEqualTo(302_000);
    }

    @Test
    void hardLeaseCountsFromTheTakeoverIfTheLastAnswersAreOlder() {
        TestingFence job = successor(stored(14_000, 60, 30_000, A)).replace(Mode.ENFORCE);
        job.delete(A, 300).evaluate().lastAnswered(request(1), -5_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(31_000);
    }
}

package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.contact;
import static dev.fusebox.operator.health.job.barrier.TestingFence.detection;
import static dev.fusebox.operator.health.job.barrier.TestingFence.leased;
import static dev.fusebox.operator.health.job.barrier.TestingFence.leasedAfterStart;
import static dev.fusebox.operator.health.job.barrier.TestingFence.report;
import static dev.fusebox.operator.health.job.barrier.TestingFence.request;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.job.barrier.AwaitedPod.Reason;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the hard lease of A ends. Its witnesses are B, C and D, and the barrier adds one second. */
class ConfirmedContactsTest {
    /** Loses A at 10 s and deletes it, so that its command may save until 312 s unless it holds a hard lease. */
    private static TestingFence saving(TestingFence job) {
        return job.at(10_000).delete(A, 300).lose(A);
    }

    @ParameterizedTest
    @CsvSource({
        "4000, 0, 0, 0, 0, 30000",
        "45000, 0, 0, 0, 0, 45000",
        "4000, 25000, 15000, 0, 200, 40000",
        "4000, 0, 0, 50000, 0, 50000",
        "4000, 0, 10000, 0, 10000, 50000",
        "4000, 0, 40000, 0, 2000, 42700"
    })
    void hardLeaseIsThirtySecondsOrTheLongestTimeout(
            int unresponsive, int fixed, int suspicion, int refused, int interval, int lease) {
        TestingFence job = new TestingFence().replace(Mode.ENFORCE);
        job.spec.detection(detection(unresponsive)
                .setTimeoutMilliseconds(fixed)
                .setSuspicionTimeoutMilliseconds(suspicion)
                .setRefusedTimeoutMilliseconds(refused)
                .setHeartbeatIntervalMilliseconds(interval)
                .build());
        job.attach(A, supervisor(State.WAITING)).beginEpoch(1).evaluate();
        assertThat(job.toStore().map(StoredFence::hardLeaseMilliseconds)).contains(lease);
    }

    @Test
    void hardLeaseIsLiftedWhenRepairsAreNoLongerEnforced() {
        TestingFence job = saving(leased().replace(Mode.OBSERVE).evaluate());
        assertThat(job.mayRunUntil(A)).isEqualTo(312_000);
    }

    @Test
    void groupWithoutSharedFateHasNoHardLease() {
        TestingFence job = leased();
        job.spec.fate(Fate.NONE);
        saving(job.evaluate());
        assertThat(job.mayRunUntil(A)).isEqualTo(312_000);
    }

    @Test
    void commandHasBeenKilledTwoLeasesAfterOneWitnessHasTurnedAway() {
        TestingFence job = saving(leased());
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
        assertThat(job.awaited(A)).contains(Reason.FENCED);
        assertThat(job.fence.coversForcedDeletion(A)).isTrue();
        assertThat(job.onDeadNodeUntil(A, 12_000, Optional.of(11_000L))).isEqualTo(71_000);
    }

    @Test
    void leaseCountsFromTheLastAnswerOfTheEarliestMajority() {
        TestingFence job = saving(leased()).lastAnswered(request(1), 7_000, B);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);

        job.lastAnswered(request(1), 9_000, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(40_000);

        job.lastAnswered(request(1), 8_000, D);
        assertThat(job.mayRunUntil(A)).isEqualTo(39_000);
    }

    @Test
    void halfOfTheWitnessesAreNoMajority() {
        TestingFence job = saving(leased()).lastAnswered(request(1).setWitnesses(4), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void witnessThatLeftBeforeTheBurnIsNoPartOfAMajority() {
        TestingFence job = leased();
        job.excused.add(C);
        saving(job).lastAnswered(request(1), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void podThatIsNotDeletedKeepsItsShorterFenceTime() {
        TestingFence job = leased().at(10_000).lose(A).lastAnswered(request(1), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @ParameterizedTest
    @CsvSource({"2, 30000", "1, 0"})
    void answersForAnotherEpochOrWithoutALeaseDoNotCount(long epoch, int held) {
        TestingFence job = saving(leasedAfterStart());
        job.lastAnswered(request(epoch).setHeldMilliseconds(held), 9_000, B, C).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(312_000);
    }

    @Test
    void answerForALaterEpochVoidsTheEarlierOnes() {
        TestingFence job = saving(leased()).lastAnswered(request(1), 9_000, B, C);
        job.lastAnswered(request(2), 10_000, D);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 71000", "2, 40000", "3, 40000"})
    void answersCountOnlyForTheNewestRosterThatThePodMayHave(long revision, long until) {
        TestingFence job = saving(leased().sendRoster(A, 2, 30_000));
        job.lastAnswered(request(1).setRevision(revision), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void revisionOfAnotherMemberCountsUnlessThisLeaderHasSentThePodItsRoster() {
        TestingFence job = saving(leased().says(D, report(FuseState.INTACT).setRevision(2)));
        job.lastAnswered(request(1), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);

        job.sendRoster(A, 1, 30_000).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(40_000);
    }

    @ParameterizedTest
    @CsvSource({"2, 312000", "3, 71000"})
    void oneWitnessShowsThatALeaseIsHeldUnlessARosterHasLiftedItSince(long revision, long until) {
        TestingFence job = saving(leasedAfterStart().sendRoster(A, 2, 0).sendRoster(A, 3, 30_000));
        job.lastAnswered(request(1).setRevision(revision), 9_000, B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void leaseThatWasLiftedInOneEpochCountsAgainInTheNext() {
        TestingFence job = leasedAfterStart().sendRoster(A, 2, 0).evaluate();
        job.beginEpoch(2).sendRoster(A, 1, 30_000).evaluate();
        saving(job).lastAnswered(request(2), 9_000, B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void oneWitnessShowsNoLeaseIfTheEpochAsksForNone() {
        TestingFence job = saving(running()).lastAnswered(request(1), 9_000, B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(312_000);
    }

    @Test
    void supervisorThatStillWaitsHoldsALeaseThatItsEpochGotLater() {
        TestingFence job = leasedAfterStart().says(A, supervisor(State.WAITING));
        saving(job.evaluate());
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void contactThatTheOperatorConfirmsRenewsTheLease() {
        TestingFence job = saving(leased()).at(50_000);
        assertThat(job.confirm(A, contact(1))).isTrue();
        assertThat(job.mayRunUntil(A)).isEqualTo(81_000);

        job.lastAnswered(request(1), 9_000, B, C);
        assertThat(job.mayRunUntil(A)).isEqualTo(81_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 30000, true, 43000", "1, 30000, false, 71000", "2, 30000, true, 71000", "1, 0, true, 71000"})
    void podThatHoldsALeaseAndKnowsThatItsEpochIsOverNeedsNoMajority(long epoch, int held, boolean over, long until) {
        TestingFence job = saving(leased()).at(12_000);
        job.confirm(A, contact(epoch).setHeldMilliseconds(held).setEpochOver(over));
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void rosterMayTakeAPodBackIntoTheEpochThatItCalledOver() {
        TestingFence job = saving(leased()).at(12_000);
        job.confirm(A, contact(1).setEpochOver(true));
        job.sendRoster(A, 2, 30_000).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void memberThatCallsItsEpochOverMayStillGetARoster() {
        TestingFence job = leased();
        job.confirm(A, contact(1).setEpochOver(true));
        saving(job);
        assertThat(job.mayRunUntil(A)).isEqualTo(71_000);
    }

    @Test
    void unknownPodIsConfirmedOnlyIfItExists() {
        TestingFence job = leased();
        assertThat(job.confirm("new", contact(1))).isFalse();
        assertThat(job.add("new").confirm("new", contact(1))).isTrue();
    }

    @Test
    void podDeletedByForceIsConfirmedUntilItsLeaseCoversItsGrace() {
        TestingFence job = leased().says(
                        A,
                        supervisor(State.RUNNING).setGraceMilliseconds(96_000).setFenceMilliseconds(100_000));
        job.evaluate().at(10_000).deleteByForce(A).lose(A);
        assertThat(job.at(79_999).confirm(A, contact(1))).isTrue();
        assertThat(job.at(80_000).confirm(A, contact(1))).isFalse();
        assertThat(job.mayRunUntil(A)).isEqualTo(110_999);
    }

    @Test
    void reportOutlastsTheHardLeaseOnlyWhileThePodExists() {
        TestingFence job = saving(leased()).lastAnswered(request(1), 9_000, B, C);
        job.at(39_000).attach(A, supervisor(State.RUNNING)).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(42_000);

        job.deleteByForce(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(40_000);
    }

    @ParameterizedTest
    @CsvSource({"70999, 312000", "71000, 71000"})
    void formerLeaderTrustsOnlyALeaseThatEndedWhileItLed(long led, long until) {
        TestingFence job = saving(leased()).at(led).evaluate();
        job.leading = false;
        job.at(80_000).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }
}

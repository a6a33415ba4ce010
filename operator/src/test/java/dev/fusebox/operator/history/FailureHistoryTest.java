package dev.fusebox.operator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group in the namespace shop has the pod a on the node n1, and b on n2. */
class FailureHistoryTest {
    private static final GroupSpec SPEC = new TestingSpec().spec();
    private static final PodFact A = new TestingPod("a").on("n1").fact();
    private static final PodFact B = new TestingPod("b").on("n2").fact();
    private static final Cost ONE_MINUTE = new Cost(1, 60, 120);

    private FailureHistory history = new FailureHistory();
    private List<PodFact> pods = List.of(A, B);
    private List<Incident> incidents = List.of();
    private TimeLost lost = TimeLost.NONE;
    private long epoch;
    private long seconds;
    private boolean stored = true;
    private boolean leading = true;

    @BeforeEach
    void readGroup() {
        history.groupRead(SPEC, status(), now());
        run(0);
    }

    @Test
    void sumsOfAHealthyGroupExistAtZero() {
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);
    }

    @Test
    void failureIsChargedOnceToItsNamespaceAndNodeAndOutlivesTheGroup() {
        burn("Unreachable b", "b");
        readGroup();
        recoverAfter(60);
        assertSums(ONE_MINUTE, Cost.NONE, ONE_MINUTE);

        history.groupDeleted(SPEC.key(), now());
        assertSums(ONE_MINUTE, Cost.NONE, ONE_MINUTE);
    }

    @Test
    void nodesThatFailTogetherShareTheTime() {
        burn("Unreachable a, b", "a", "b");
        recoverAfter(60);
        assertSums(ONE_MINUTE, new Cost(1, 30, 60), new Cost(1, 30, 60));
    }

    @Test
    void secondBurnOfAnInterruptionIsAnIncidentWithoutTime() {
        burn("Unreachable b", "b");
        burn("Unreachable a", "a");
        recoverAfter(60);
        assertSums(new Cost(2, 60, 120), Cost.INCIDENT, ONE_MINUTE);
    }

    @Test
    void causeThatIsFoundAfterItsPodHasGoneIsChargedInsteadOfTheVictim() {
        pods = List.of(A);
        burn("Signal a", "a");
        run(5);
        explain("Unreachable b", false, "b");
        recoverAfter(55);
        assertSums(ONE_MINUTE, Cost.NONE, ONE_MINUTE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Left b (its pod was evicted)",
                "Signal b (a member joined)",
                "Signal b (it was told to end, so all members save)",
                "Unclear (b exited)"
            })
    void plannedOrUnclearCauseIsChargedToNoNode(String cause) {
        burn(cause, "b");
        recoverAfter(60);
        assertSums(ONE_MINUTE, Cost.NONE, Cost.NONE);
    }

    @Test
    void withdrawnIncidentIsNotCounted() {
        burn("Left b", "b");
        run(10);
        lost = TimeLost.NONE;
        explain("Left b", true, "b");
        run(60);
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);
    }

    @Test
    void burnByAMemberThatCompletedIsNotCounted() {
        burn("ApplicationFailed b", "b");
        pods = List.of(A, TestingPod.like(B).finished(true).fact());
        lost = TimeLost.NONE;
        run(60);
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);
    }

    @Test
    void burnByTheDeletionOfTheJobIsNotCounted() {
        burn("Left b", "b");
        run(2);
        history.groupDeleted(SPEC.key(), now());
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);
    }

    @Test
    void jobThatNeverRecoversLosesTheTimeUntilItsGroupIsReplaced() {
        burn("Unreachable b", "b");
        run(60);
        history.groupRead(new TestingSpec().uid("next").spec(), status(), now());
        assertSums(ONE_MINUTE, Cost.NONE, ONE_MINUTE);
    }

    @Test
    void newLeaderCountsOnlyTheInterruptionThatItEnds() {
        burn("Unreachable a", "a");
        recoverAfter(60);
        burn("Unreachable b", "b");
        run(30);
        history.roleChanged();
        history.groupDeleted(SPEC.key(), now());
        assertSums(new Cost(2, 60, 120), ONE_MINUTE, Cost.INCIDENT);

        history = new FailureHistory();
        readGroup();
        recoverAfter(30);
        assertSums(new Cost(0, 60, 120), Cost.NONE, new Cost(0, 60, 120));
    }

    @Test
    void replicaThatLeadsAgainDoesNotCountWhatAnotherLeaderHasStored() {
        history.roleChanged();
        burn("Unreachable b", "b");
        recoverAfter(60);
        readGroup();
        run(60);
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderCountsNothingWhileItsStatusIsNotStoredOrItsLeaseIsInDoubt(boolean holdsLease) {
        leading = holdsLease;
        stored = !holdsLease;
        burn("Unreachable b", "b");
        recoverAfter(60);
        assertSums(Cost.NONE, Cost.NONE, Cost.NONE);

        leading = true;
        stored = true;
        run(0);
        assertSums(ONE_MINUTE, Cost.NONE, ONE_MINUTE);
    }

    private void assertSums(Cost namespace, Cost first, Cost second) {
        assertThat(history.byNamespace()).isEqualTo(Map.of("shop", namespace));
        assertThat(history.byNode()).isEqualTo(Map.of("n1", first, "n2", second));
    }

    private void burn(String cause, String... subjects) {
        epoch++;
        var ongoing = lost.ongoing()
                .orElseGet(() -> new TimeLost.Interruption(now().wall(), epoch, 2, TimeLost.End.INTACT_EPOCH));
        lost = lost.with(Optional.of(ongoing));
        explain(cause, false, subjects);
    }

    private void explain(String cause, boolean withdrawn, String... subjects) {
        incidents = List.of(new Incident(
                epoch,
                cause,
                ReleasedPhrases.ofStatus(cause, List.of(subjects)),
                1,
                Optional.empty(),
                now().wall(),
                false,
                Optional.empty(),
                withdrawn,
                Optional.empty(),
                ""));
        run(0);
    }

    private void recoverAfter(int durationSeconds) {
        run(durationSeconds);
        lost = lost.plus(lost.ongoing().orElseThrow(), 2, now().wall());
        run(60);
    }

    private void run(int durationSeconds) {
        history.evaluated(state(), pods, stored, now());
        seconds += durationSeconds;
        history.evaluated(state(), pods, stored, now());
    }

    private Moment now() {
        return new Moment(seconds * 1_000_000_000L, Instant.ofEpochSecond(seconds), leading, 0);
    }

    private RestoredStatus status() {
        return new RestoredStatus(state().life(), incidents, List.of(), lost, false, Optional.empty(), Attempts.EMPTY);
    }

    private GroupState state() {
        List<String> uids = pods.stream().map(PodFact::uid).toList();
        return new GroupState(
                SPEC.key(),
                1,
                epoch,
                lost.ongoing().isPresent() ? Fuse.BURNT : Fuse.INTACT,
                2,
                pods,
                uids,
                uids,
                uids.size(),
                List.of(),
                List.of(),
                Map.of(),
                incidents,
                List.of(),
                List.of(),
                "",
                RemediationView.EMPTY,
                List.of(),
                List.of(),
                lost,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                Availability.FULL,
                Optional.empty(),
                List.of(),
                Pace.UNKNOWN);
    }
}

package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.StoredIncidents;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a group's status is to be written, and with what. */
class StatusDebounceTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final StatusDebounce debounce = new StatusDebounce();

    private static GroupState state(long epoch, Fuse fuse, int present) {
        return state(epoch, fuse, present, present);
    }

    private static GroupState state(long epoch, Fuse fuse, int present, int reporting) {
        return state(epoch, fuse, present, reporting, List.of());
    }

    private static GroupState selecting(PodFact... selected) {
        return state(1, Fuse.INTACT, 2, 2, List.of(selected));
    }

    private static GroupState state(long epoch, Fuse fuse, int present, int reporting, List<PodFact> selected) {
        return state(epoch, fuse, present, reporting, selected, List.of(), List.of(), RemediationView.EMPTY);
    }

    private static GroupState state(
            long epoch,
            Fuse fuse,
            int present,
            int reporting,
            List<PodFact> selected,
            List<Incident> incidents,
            List<Case> cases,
            RemediationView remediation) {
        return new GroupState(
                "shop/g",
                1,
                epoch,
                fuse,
                1,
                selected,
                pods(reporting),
                pods(present),
                reporting,
                List.of(),
                List.of(),
                Map.of(),
                incidents,
                cases,
                List.of(),
                "",
                remediation,
                List.of(),
                List.of(),
                TimeLost.NONE,
                ProgressReport.getDefaultInstance(),
                Protection.UNKNOWN,
                Optional.empty(),
                Attempts.EMPTY,
                Availability.FULL,
                Optional.empty(),
                List.of(),
                Pace.UNKNOWN);
    }

    /** Returns an intact group in which a member has just been replaced. */
    private static GroupState replaced(int present, int reporting, int notified, RemediationView remediation) {
        Incident burn = StoredIncidents.of(1, "Unreachable", List.of(), notified, Optional.empty(), Instant.EPOCH);
        return state(2, Fuse.INTACT, present, reporting, List.of(), List.of(burn), List.of(), remediation);
    }

    private static RemediationView view(Set<String> told, Optional<RemediationView.Stall> stall) {
        return new RemediationView(
                RemediationPolicy.DEFAULT,
                List.of(),
                told,
                Stalls.NONE.with(Stalls.Source.BLOCKED_ACTION, () -> stall),
                List.of(),
                List.of(),
                List.of(),
                false);
    }

    private static List<String> pods(int number) {
        return IntStream.range(0, number).mapToObj(i -> "pod-" + i).toList();
    }

    @Test
    void fuseStateChangeIsPublishedToTheStatusAtOnce() {
        assertThat(debounce.published()).isEmpty();
        assertThat(debounce.update(state(1, Fuse.INTACT, 3), 0)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
        assertThat(debounce.update(state(1, Fuse.BURNT, 3), 1)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
        assertThat(debounce.published()).contains(state(1, Fuse.BURNT, 3));
    }

    @Test
    void memberCountChangeIsPublishedAfterOneSecondOrAfterFiveIfBurnt() {
        debounce.update(state(1, Fuse.INTACT, 3), 0);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2), SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2), 2 * SECOND - 1))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2), 2 * SECOND)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
        debounce.update(state(1, Fuse.BURNT, 2), 3 * SECOND);
        assertThat(debounce.update(state(1, Fuse.BURNT, 1), 4 * SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.BURNT, 1), 9 * SECOND - 1)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.BURNT, 1), 9 * SECOND)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    /** In a watch the line of the connection alone says what the one before it says. */
    @Test
    void statusUpdateForAConnectingAgentIsDeferredUntilItsMemberJoins() {
        debounce.update(state(1, Fuse.INTACT, 2, 2), 0);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2, 3), SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2, 3), 3 * SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.INTACT, 3, 3), 4 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    /** What was known of a closed case is forgotten a moment after it: no news, and no reason to tell of a connection before its time. */
    @Test
    void cleanupOfAClosedFailureCaseCausesNoSeparateStatusUpdate() {
        RemediationView stale = view(Set.of("gone"), Optional.empty());
        debounce.update(replaced(2, 2, 2, stale), 0);
        assertThat(debounce.update(replaced(2, 3, 2, RemediationView.EMPTY), SECOND))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(replaced(2, 3, 2, RemediationView.EMPTY), 3 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(replaced(3, 3, 2, RemediationView.EMPTY), 4 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    /** A failed member is back, and not yet in the new epoch: the columns say what they said, only the reason is another. */
    @Test
    void changedReasonForAMissingMemberIsPublishedAfterFiveSeconds() {
        PodFact well = new TestingPod("pod-0").fact();
        PodFact away = new TestingPod("pod-1").fact();
        Case open = new Case("pod-1", "pod-1", "n1", "Unreachable", 2, 2, 9_000, 1, 0, Instant.EPOCH, false, List.of());
        GroupState waits = state(1, Fuse.INTACT, 1, 1, List.of(well, away));
        debounce.update(
                state(1, Fuse.INTACT, 1, 1, List.of(well, away), List.of(), List.of(open), RemediationView.EMPTY), 0);
        assertThat(debounce.update(waits, SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(waits, 6 * SECOND - 1)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(waits, 6 * SECOND)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    @Test
    void higherNotifiedCountOfAnIncidentIsPublishedAfterFiveSeconds() {
        debounce.update(replaced(3, 3, 2, RemediationView.EMPTY), 0);
        debounce.update(replaced(3, 3, 3, RemediationView.EMPTY), SECOND);
        assertThat(debounce.update(replaced(3, 3, 3, RemediationView.EMPTY), 6 * SECOND - 1))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(replaced(3, 3, 3, RemediationView.EMPTY), 6 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    @Test
    void newStalledConditionIsPublishedAfterOneSecond() {
        RemediationView stalled = view(
                Set.of(),
                Optional.of(new RemediationView.Stall(RemediationView.Stall.Kind.RIGHTS_MISSING, "list pods")));
        debounce.update(replaced(3, 3, 3, RemediationView.EMPTY), 0);
        debounce.update(replaced(3, 3, 3, stalled), SECOND);
        assertThat(debounce.update(replaced(3, 3, 3, stalled), 2 * SECOND)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    @Test
    void agentThatConnectsButDoesNotJoinIsPublishedAfterFiveSeconds() {
        debounce.update(state(1, Fuse.INTACT, 2, 2), 0);
        debounce.update(state(1, Fuse.INTACT, 2, 3), SECOND);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2, 3), 6 * SECOND - 1))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(state(1, Fuse.INTACT, 2, 3), 6 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    @Test
    void addedPodIsPublishedAfterOneSecondAndAChangedPodAfterFive() {
        PodFact pod = new TestingPod("a").fact();
        debounce.update(selecting(pod), 0);
        assertThat(debounce.update(selecting(pod, new TestingPod("b").fact()), SECOND))
                .isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(selecting(pod, new TestingPod("b").fact()), 2 * SECOND))
                .isEqualTo(StatusDebounce.Outcome.PUBLISHED);
        GroupState moved = selecting(new TestingPod("a").on("n9").fact(), new TestingPod("b").fact());
        assertThat(debounce.update(moved, 3 * SECOND)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(moved, 8 * SECOND - 1)).isEqualTo(StatusDebounce.Outcome.DEFERRED);
        assertThat(debounce.update(moved, 8 * SECOND)).isEqualTo(StatusDebounce.Outcome.PUBLISHED);
    }

    /** A status that was written makes its group be looked at: what waits is not written then. */
    @Test
    void publishedStatusStaysUnchangedWhileAnUpdateIsDeferred() {
        debounce.update(state(1, Fuse.BURNT, 3), 0);
        debounce.update(state(1, Fuse.BURNT, 2), SECOND);
        assertThat(debounce.published()).contains(state(1, Fuse.BURNT, 3));
        debounce.update(state(1, Fuse.BURNT, 2), 6 * SECOND);
        assertThat(debounce.published()).contains(state(1, Fuse.BURNT, 2));
    }

    @Test
    void statusChangeThatRevertsBeforePublicationIsNotPublished() {
        debounce.update(state(1, Fuse.INTACT, 3), 0);
        debounce.update(state(1, Fuse.INTACT, 2), SECOND);
        assertThat(debounce.update(state(1, Fuse.INTACT, 3), 3 * SECOND)).isEqualTo(StatusDebounce.Outcome.UNCHANGED);
    }
}

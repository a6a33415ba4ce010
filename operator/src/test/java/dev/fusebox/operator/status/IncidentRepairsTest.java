package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.EARLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.StoredIncidents;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.RemediationView.Done;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test plays burns and repairs in the order of time, with a status after each. */
class IncidentRepairsTest {
    private final List<Done> done = new ArrayList<>();
    private FailureGroupStatus status = new FailureGroupStatus();
    private Incident newest = Groups.INCIDENT;

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void bothIncidentsOfOneCrashNameItsRepair(long epochOfTheCase) {
        burn(1, "a", 0);
        burn(2, "a", 10);
        repair("Restart", epochOfTheCase, "a", 40);

        assertThat(status.incidents)
                .extracting(incident -> incident.message)
                .hasSize(2)
                .containsOnly(
                        "The fuse burnt: Unreachable pod-a. 2 members were notified." + " Fusebox restarted the pod.");
    }

    @Test
    void incidentGetsItsRepairAlthoughAnotherPodHasFailedSince() {
        burn(1, "a", 0);
        burn(2, "b", 10);
        repair("Evict", 1, "a", 600);

        assertThat(actions()).containsExactly("Evict", "None");
    }

    @Test
    void incidentOfAnotherPodGetsNoRepair() {
        burn(1, "a", 0);
        burn(2, "b", 10);
        burn(3, "a", 20);
        repair("Restart", 3, "a", 50);

        assertThat(actions()).containsExactly("Restart", "None", "Restart");
    }

    @ParameterizedTest
    @CsvSource({"59, Restart", "60, None", "86400, None"})
    void incidentIsClosedAMinuteAfterTheGroupWasIntactAgain(int calmSeconds, String action) {
        burn(1, "a", 0);
        burn(2, "a", 300 + calmSeconds);
        status.incidents.getLast().timeline = List.of(point("Recorded", 5_000), point("Intact", 305_000));
        repair("Restart", 2, "a", 330 + calmSeconds);

        assertThat(actions()).containsExactly(action, "Restart");
    }

    @Test
    void incidentIsNotClosedWhileItsCaseIsOpen() {
        burn(1, "a", 0);
        burn(2, "a", 600);
        repair("Restart", 1, "a", 630);

        assertThat(actions()).containsExactly("Restart", "Restart");
    }

    @Test
    void eachIncidentNamesTheRepairThatFollowedIt() {
        burn(1, "a", 0);
        repair("Restart", 1, "a", 30);
        burn(2, "a", 40);
        assertThat(actions()).containsExactly("Restart", "None");

        repair("Evict", 1, "a", 100);
        assertThat(actions()).containsExactly("Restart", "Evict");
    }

    @Test
    void newLeaderKeepsTheRepairsOfAllIncidents() {
        burn(1, "a", 0);
        burn(2, "a", 10);
        repair("Restart", 2, "a", 40);
        String before = Serialization.asJson(status.incidents);
        done.clear();
        compose();

        assertThat(Serialization.asJson(status.incidents)).isEqualTo(before);
    }

    @Test
    void incidentThatAnOlderReleaseHasShortenedKeepsItsMessage() {
        burn(1, "a", 0);
        burn(2, "a", 10);
        IncidentStatus shortened = new IncidentStatus();
        shortened.id = "1-1";
        shortened.epoch = 1L;
        shortened.message = "The repair was Cordon (Done).";
        status.incidents = List.of(status.incidents.getFirst(), shortened);
        repair("Evict", 1, "a", 40);

        assertThat(status.incidents.getLast()).usingRecursiveComparison().isEqualTo(shortened);
    }

    @Test
    void secondIncidentOfAnOpenCaseNamesTheRuleThatBlocksItsRepair() {
        burn(1, "a", 0);
        burn(2, "a", 10);
        compose(Groups.blocks("a", "KubeletRestarts"));

        assertThat(status.incidents.getFirst().message)
                .endsWith("No repair so far: " + Reason.KUBELET_RESTARTS.message() + ".");
    }

    private void burn(long epoch, String uid, int second) {
        newest = StoredIncidents.of(
                epoch, "Unreachable pod-" + uid, List.of(uid), 2, Optional.empty(), EARLY.plusSeconds(second));
        compose();
    }

    private void repair(String action, long epochOfTheCase, String uid, int second) {
        done.addFirst(new Done(uid, epochOfTheCase, action, "Done", EARLY.plusSeconds(second), ""));
        compose();
    }

    private void compose(Decision... decisions) {
        RemediationView view = new RemediationView(
                Groups.policy(Mode.ENFORCE),
                List.of(decisions),
                Set.of(),
                Stalls.NONE,
                List.of(),
                List.of(),
                List.copyOf(done),
                false);
        GroupState state = Groups.state(newest.epoch(), Fuse.BURNT, List.of(A, B), List.of(Groups.CASE), view);
        status = Groups.next(Groups.after(newest, state), status);
    }

    /** Returns the incidents' repairs, oldest first. */
    private List<String> actions() {
        return status.incidents.reversed().stream()
                .map(incident -> incident.action)
                .toList();
    }

    private static IncidentStatus.Point point(String event, long milliseconds) {
        IncidentStatus.Point point = new IncidentStatus.Point();
        point.event = event;
        point.milliseconds = milliseconds;
        return point;
    }
}

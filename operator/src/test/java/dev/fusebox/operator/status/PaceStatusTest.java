package dev.fusebox.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.PaceStatus;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.pace.Suspect;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class PaceStatusTest {
    private static Pace slower(Suspect... suspects) {
        return new Pace(
                new Pace.Measure(Pace.Unit.STEP, 2, true),
                OptionalDouble.of(2),
                Optional.of(new Pace.Slowdown(Groups.EARLY, 2.5, 360, "0")),
                500,
                List.of(suspects),
                List.of(new Pace.LeftNode("n7", Groups.EARLY)));
    }

    private static Suspect link(boolean slowsJob) {
        return new Suspect("pod-b", "n1", Suspect.Kind.DEGRADED_LINK, "Its port is slow.", Optional.of(slowsJob));
    }

    private static FailureGroupStatus status(Pace pace, ProgressReport.State progress) {
        return StatusComposer.compose(
                Groups.state(1, Fuse.INTACT, List.of(Groups.A, Groups.B), List.of(), RemediationView.EMPTY)
                        .with(ProgressReport.newBuilder().setState(progress).build())
                        .with(pace),
                Optional.empty(),
                Groups.LATE);
    }

    private static FailureGroupStatus working(Pace pace) {
        return status(pace, ProgressReport.State.PROGRESSING);
    }

    private static List<String> events(FailureGroupStatus before, FailureGroupStatus after) {
        return EventComposer.between(Optional.of(before), after).stream()
                .map(GroupEvent::reason)
                .toList();
    }

    @Test
    void slowerJobWithASuspectNamesItInAWarning() {
        FailureGroupStatus status = working(slower(link(true)));

        assertThat(status.problems.getFirst().reason).isEqualTo("MemberStraggles");
        assertThat(status.problems.getFirst().headline)
                .isEqualTo("The job is 25 % slower than usual, and pod-b may be the cause.");
        assertThat(status.conditions)
                .filteredOn(condition -> condition.getType().equals("ApplicationProgressing"))
                .extracting(condition -> condition.getStatus() + ": " + condition.getMessage())
                .containsExactly(
                        "True: Since 2026-01-01T00:00:00Z, each step of the job takes 25 % longer than usual. The"
                                + " suspect is pod pod-b on node n1. Its port is slow. Check that pod and its node. If the new pace is"
                                + " intended, run kubectl fusebox resume.");
    }

    @Test
    void linkThatHasNotSlowedTheJobIsNotNamedAsTheCause() {
        assertThat(working(slower(link(false))).problems.getFirst().reason).isEqualTo("JobSlower");
    }

    @Test
    void slowdownAndItsFirstSuspectEachEmitOneEventWhateverPausesFollow() {
        FailureGroupStatus unnamed = working(slower());
        FailureGroupStatus named = working(slower(link(true)));

        assertThat(events(working(Pace.UNKNOWN), unnamed)).containsExactly("JobSlower");
        assertThat(events(unnamed, named)).containsExactly("MemberStraggles");
        assertThat(events(named, unnamed)).isEmpty();
        assertThat(events(status(slower(), ProgressReport.State.LEARNING), unnamed))
                .isEmpty();
    }

    @Test
    void nextLeaderReadsThePaceBack() {
        Pace pace = slower(link(true));

        assertThat(StatusReader.stored(Optional.of(working(pace)), 0).pace()).isEqualTo(pace);
        assertThat(working(Pace.UNKNOWN).pace).isNull();
    }

    @Test
    void paceInAnUnknownUnitOrWithMissingFieldsIsUnknown() {
        PaceStatus stored = new PaceStatus();
        stored.unit = "Token";
        stored.usualMicroseconds = 5L;
        stored.slowdown = new PaceStatus.Slowdown();
        stored.suspects = List.of(new PaceStatus.Suspect());
        stored.leftNodes = List.of(new PaceStatus.LeftNode());

        assertThat(StoredPace.read(stored, Instant::parse)).isEqualTo(Pace.UNKNOWN);
    }

    @Test
    void groupThatHasEndedKeepsItsLossAndIsNotSlower() {
        PaceStatus ended = EndedGroup.status(working(slower(link(true))), 2, Groups.LATE).pace;

        assertThat(ended.lostSeconds).isEqualTo(500);
        assertThat(ended.slowdown).isNull();
        assertThat(ended.suspects).isNull();
    }
}

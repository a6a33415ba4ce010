package dev.fusebox.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.proto.v1.HangDiagnosis;
import dev.fusebox.proto.v1.HungProcess;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProgressComposerTest {
    private static GroupState state(ProgressReport.Builder report) {
        return Groups.state(1, Fuse.INTACT, List.of(Groups.A, Groups.B), List.of(), RemediationView.EMPTY)
                .with(report.build());
    }

    private static FailureGroupStatus hungFor(int seconds) {
        return StatusComposer.compose(
                state(ProgressReport.newBuilder()
                        .setState(ProgressReport.State.MEMBER_HANGS)
                        .setStep(7)
                        .setHangMilliseconds(seconds * 1_000L)
                        .addHungMembers("b")
                        .setBecause("1 member waits for pod-b.")
                        .setDiagnosis(HangDiagnosis.newBuilder().addErrorLines("x".repeat(5_000)))),
                Optional.empty(),
                Groups.EARLY);
    }

    @Test
    void hangAppearsInTheStatusAndEmitsOneEvent() {
        FailureGroupStatus status = hungFor(42);

        assertThat(status.step).isEqualTo(7);
        assertThat(status.hang.pods).containsExactly("pod-b");
        assertThat(status.hang.errorLines).hasSize(1_024);
        assertThat(EventComposer.between(Optional.empty(), status))
                .containsExactly(
                        new GroupEvent(true, "MemberHangs", "No progress for 42 s. 1 member waits for pod-b."));
        assertThat(EventComposer.between(Optional.of(status), hungFor(52))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PROGRESSING", "MEMBER_HANGS", "UNRECOGNIZED"})
    void progressConditionIsUnknownWithAReasonUnlessProgressingOrHanging(ProgressReport.State other) {
        ConditionDraft condition =
                ProgressComposer.condition(state(ProgressReport.newBuilder().setState(other)));

        assertThat(condition.status()).isEqualTo("Unknown");
        assertThat(condition.reason()).isEqualToIgnoringCase(other.name().replace("_", ""));
    }

    @Test
    void processesAppearInTheStatusOnlyIfAProbeHasNamedThem() {
        GroupState state = state(ProgressReport.newBuilder()
                .setState(ProgressReport.State.MEMBER_HANGS)
                .addHungMembers("b")
                .addHungProcesses(HungProcess.newBuilder()
                        .setMember("b")
                        .setRank(19)
                        .setPid(412)
                        .setLocation("data.py:88")));

        assertThat(ProgressComposer.hang(state).orElseThrow().processes)
                .singleElement()
                .extracting("member", "rank", "pid", "location")
                .containsExactly("pod-b", 19, 412, "data.py:88");
        assertThat(hungFor(42).hang.processes).isNull();
    }

    @Test
    void waitOfAllRanksIsAHangWithoutPods() {
        GroupState state = state(ProgressReport.newBuilder()
                .setState(ProgressReport.State.NO_MEMBER_NAMED)
                .setHangMilliseconds(12_000)
                .setBecause("All 4 ranks wait."));

        assertThat(ProgressComposer.condition(state).message()).isEqualTo("No progress for 12 s. All 4 ranks wait.");
        assertThat(ProgressComposer.hang(state).orElseThrow().pods).isEmpty();
    }
}

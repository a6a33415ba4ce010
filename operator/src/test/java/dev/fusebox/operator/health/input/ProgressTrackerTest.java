package dev.fusebox.operator.health.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProgressTrackerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final EpochState INTACT = new EpochState(2, Fuse.INTACT);

    private final ProgressTracker tracker = new ProgressTracker();

    private static ProgressReport.Builder report(ProgressReport.State state) {
        return ProgressReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(2))
                .setState(state);
    }

    @Test
    void reportedHangIsClearedWhenItsEpochEndsOrItsReportsStop() {
        ProgressReport hang = report(ProgressReport.State.MEMBER_HANGS).build();
        tracker.record("a", hang, 0);

        assertThat(tracker.shown(INTACT, 24 * SECOND)).isEqualTo(hang);
        assertThat(List.of(
                        tracker.shown(INTACT, 25 * SECOND),
                        tracker.shown(new EpochState(2, Fuse.BURNT), 0),
                        tracker.shown(new EpochState(3, Fuse.INTACT), 0)))
                .containsOnly(ProgressReport.getDefaultInstance());
    }

    @Test
    void stepProgressAloneUpdatesTheStatusOnlyEveryThirtySeconds() {
        List<Integer> written = IntStream.of(0, 10, 20, 30, 40, 50, 60)
                .filter(at -> tracker.record(
                        "a",
                        report(ProgressReport.State.PROGRESSING).setStep(at).build(),
                        at * SECOND))
                .boxed()
                .toList();

        assertThat(written).containsExactly(0, 30, 60);
    }

    @Test
    void runningClocksDoNotChangeTheStatus() {
        ProgressReport.Builder report = report(ProgressReport.State.PROGRESSING);
        ProgressReport plain = report.build();
        tracker.record("a", plain, 0);
        for (int at = 10; at < 100; at += 10) {
            report.setIdleMilliseconds(at).setSinceFirstProgressMilliseconds(at).setLifelessStartMilliseconds(at);

            assertThat(tracker.record("a", report.build(), at * SECOND))
                    .as("only the first progress needs an evaluation")
                    .isEqualTo(at == 10);
            assertThat(tracker.shown(INTACT, at * SECOND)).isEqualTo(plain);
        }
    }

    @Test
    void lifelessPausesCountOnceAndAddUpOverEpochs() {
        ProgressReport.Builder report = report(ProgressReport.State.PROGRESSING);
        IntStream.of(1, 1, 0, 2)
                .forEach(count ->
                        tracker.record("a", report.setLifelessPauses(count).build(), 0));
        report.getGroupEpochBuilder().setEpoch(3);
        tracker.record("a", report.setLifelessPauses(1).build(), 0);

        assertThat(tracker.lifelessPauses()).isEqualTo(3);
    }

    @Test
    void agentsReportingDifferentSensorProblemsDoNotMakeTheStatusFlap() {
        assertThat(tracker.record("a", report(ProgressReport.State.SERVICE_MESH).build(), 0))
                .isTrue();
        assertThat(tracker.record(
                        "b", report(ProgressReport.State.SENSOR_UNAVAILABLE).build(), 1))
                .isFalse();
        assertThat(tracker.record("c", report(ProgressReport.State.PROGRESSING).build(), 2))
                .isTrue();
        assertThat(tracker.record("a", report(ProgressReport.State.SERVICE_MESH).build(), 3))
                .isFalse();
        assertThat(tracker.record("c", report(ProgressReport.State.NO_TRAFFIC).build(), 4))
                .isTrue();
    }
}

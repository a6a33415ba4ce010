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

        assertThat(tracker.of(INTACT, 24 * SECOND)).isEqualTo(hang);
        assertThat(List.of(
                        tracker.of(INTACT, 25 * SECOND),
                        tracker.of(new EpochState(2, Fuse.BURNT), 0),
                        tracker.of(new EpochState(3, Fuse.INTACT), 0)))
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

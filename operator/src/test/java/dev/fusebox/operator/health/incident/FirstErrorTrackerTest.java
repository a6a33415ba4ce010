package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirstErrorTrackerTest {
    @Test
    void newLeaderContinuesTheRepeatCountOfTheStoredFirstError() {
        CommandError error = CommandError.newBuilder().setExitCode(1).setStep(7).build();
        FirstError stored = FirstError.newBuilder()
                .setEpoch(1)
                .setError(error)
                .setRepeats(1)
                .build();
        FirstErrorTracker tracker = new FirstErrorTracker(Optional.of(stored));
        CommandReport report = CommandReport.of(
                new TestingPod("b").fact(),
                CommandFailure.newBuilder().setError(error).build(),
                0);
        Finding finding = CauseRule.find(List.of(report), List.of(), List.of(), Optional.empty());

        assertThat(tracker.update(1, finding)).contains(stored);
        assertThat(tracker.update(2, finding).orElseThrow().getRepeats()).isEqualTo(2);
    }
}

package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.ErrorTraits;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which command's error is kept as the first of an epoch, and when a job is given up. */
class FirstErrorTest {
    private final VirtualCluster cluster = VirtualCluster.intact(3);

    @Test
    void firstErrorIsTheFailureThatBeganFirstNotTheOneReportedFirst() {
        fail(0, failure(1, "Connection closed by peer").setAgeMilliseconds(20).setBurntFuse(true));
        cluster.run(100);
        fail(2, failure(1, "ValueError: bad batch").setAgeMilliseconds(300));
        fail(1, failure(1, "Connection closed by peer").setAgeMilliseconds(110));

        FirstError first = burnAndReform().orElseThrow();

        assertThat(first.getPodName()).isEqualTo(pod(2).name());
        assertThat(cluster.rosters(0).getLast().getFirstError()).isEqualTo(first);
        assertThat(StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH)
                        .incidents
                        .getFirst()
                        .firstError
                        .errorLines)
                .isEqualTo("ValueError: bad batch");
    }

    @Test
    void commandErrorsCausedByALostPodAreNotRecordedAsFirstError() {
        fail(0, failure(1, "Connection reset by peer").setBurntFuse(true));
        List.of(0, 2).forEach(observer -> cluster.accuse(observer, 1, 1));

        assertThat(burnAndReform()).isEmpty();
    }

    @Test
    void commandErrorsThatFollowABurnAreNotRecordedAsFirstError() {
        fail(0, failure(1, "Connection closed by peer"));

        assertThat(burnAndReform()).isEmpty();
    }

    @Test
    void jobIsGivenUpAfterThreeFailuresInARowWithTheSameExitCodeAndStep() {
        assertThat(List.of(failAt(1, 7), failAt(1, 8), failAt(2, 8), failAt(2, 8)))
                .extracting(FirstError::getRepeats)
                .containsExactly(1, 1, 1, 2);
        assertThat(cluster.state().remediation().stall()).isEmpty();

        assertThat(failAt(2, 8).getGivenUp()).isTrue();
        assertThat(cluster.state().remediation().stall().orElseThrow().message())
                .contains("3 times at step 8");

        assertThat(failAt(2, 8).getRepeats()).isEqualTo(1);
        assertThat(cluster.state().remediation().stall()).isEmpty();
    }

    @Test
    void jobOfWhichOnlyVictimsReportIsGivenUpToo() {
        for (int i = 1; i <= 3; i++) {
            fail(0, atStep(1, 7).setSymptom(CommandFailure.Symptom.LOST_PEER));
            assertThat(burnAndReform().map(FirstError::getGivenUp))
                    .isEqualTo(i < 3 ? Optional.empty() : Optional.of(true));
        }
    }

    @Test
    void failingJobThatReportsNoStepsIsNeverGivenUp() {
        for (int i = 0; i < 3; i++) {
            fail(0, failure(1, "error").setBurntFuse(true).setGiveUpAfter(1));
            assertThat(burnAndReform().orElseThrow().getGivenUp()).isFalse();
        }
    }

    @Test
    void newLeaderKeepsTheFingerprintOfAnErrorWhoseLinesHaveStayedInThePod() {
        CommandFailure.Builder withheld = failure(1, "").setBurntFuse(true);
        withheld.setTraits(ErrorTraits.newBuilder().setFingerprint(42))
                .getErrorBuilder()
                .clearLines();
        fail(0, withheld);
        burnAndReform();
        RestoredStatus stored = new RestoredStatus(
                cluster.state().life(),
                cluster.state().incidents(),
                List.of(),
                TimeLost.NONE,
                false,
                Optional.empty(),
                cluster.state().attempts());

        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);

        assertThat(cluster.run(1_000)
                        .attempts()
                        .of(1)
                        .orElseThrow()
                        .attempt()
                        .failure()
                        .fingerprint())
                .isEqualTo(42);
    }

    private PodFact pod(int member) {
        return Objects.requireNonNull(cluster.pods.get(VirtualCluster.uid(member)));
    }

    private FirstError failAt(int exitCode, long step) {
        fail(0, atStep(exitCode, step));
        return burnAndReform().orElseThrow();
    }

    private CommandFailure.Builder atStep(int exitCode, long step) {
        CommandFailure.Builder failure =
                failure(exitCode, "error").setBurntFuse(true).setGiveUpAfter(3);
        failure.getErrorBuilder().setStep(step);
        return failure;
    }

    private CommandFailure.Builder failure(int exitCode, String line) {
        return CommandFailure.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(cluster.state().epoch()))
                .setError(CommandError.newBuilder().setExitCode(exitCode).addLines(line));
    }

    private void fail(int member, CommandFailure.Builder failure) {
        cluster.controller.commandFailed(pod(member), failure.build(), cluster.nowNanos);
    }

    private Optional<FirstError> burnAndReform() {
        long epoch = cluster.state().epoch();
        FailingEpoch.signals(0, "an exit").accept(new FailingEpoch(cluster));
        List.of(0, 1_000, 0).forEach(cluster::run);
        List.of(0, 1, 2).forEach(member -> cluster.report(member, epoch + 1, FuseState.INTACT));
        assertThat(cluster.run(0).life()).isEqualTo(new EpochState(epoch + 1, Fuse.INTACT));
        return cluster.state().incidents().getFirst().firstError();
    }
}

package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.FailingEpoch.burnsAndReports;
import static dev.fusebox.operator.health.FailingEpoch.burnsByVerdict;
import static dev.fusebox.operator.health.FailingEpoch.declaredFailed;
import static dev.fusebox.operator.health.FailingEpoch.deleted;
import static dev.fusebox.operator.health.FailingEpoch.failure;
import static dev.fusebox.operator.health.FailingEpoch.reports;
import static dev.fusebox.operator.health.FailingEpoch.signals;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.status.EventComposer;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A controller deletes all three pods of a job, one after the other, as when Kueue preempts it. */
class SuspendedJobTest {
    private static final Consumer<FailingEpoch> ALL_SAVE = signals(0, "it was told to end, so all members save");

    /** The victim's own pod may end before it has reported its error. */
    private static final Consumer<FailingEpoch> VICTIM_BURNS =
            signals(1, "rank 1 ended with exit code 1 after it lost a peer");

    private final VirtualCluster cluster = VirtualCluster.intact(3);
    private final FailingEpoch epoch = new FailingEpoch(cluster);
    private FailureGroupStatus status = StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH);

    static Stream<Consumer<FailingEpoch>> burnsByTheFirstDeletion() {
        return Stream.of(
                ALL_SAVE,
                VICTIM_BURNS,
                signals(1, "another member's pod ends, so all members save"),
                burnsAndReports(1, failure(Symptom.LOST_PEER, 1, 0, "Connection closed by peer")));
    }

    @ParameterizedTest
    @MethodSource("burnsByTheFirstDeletion")
    void preemptionAndReadmissionLeaveNoIncidentAndNoTimeLost(Consumer<FailingEpoch> burn) {
        deliver(List.of(deleted(0), burn, deleted(1)));
        assertThat(status.incidents).hasSize(1);

        deliver(List.of(deleted(2)));
        assertThatNoAlertMatches();
        Roster readmitted = epoch.reform();
        deliver(List.of());

        assertThat(status.epoch).isEqualTo(2);
        assertThat(status.incidents).isEmpty();
        assertThat(status.timeLost).isNull();
        assertThat(readmitted.hasBlame()).isFalse();
    }

    @Test
    void burnThatIsReportedAfterAllPodsWereDeletedIsNoIncident() {
        deliver(List.of(deleted(0), deleted(1), deleted(2), ALL_SAVE));

        assertThat(status.incidents).isEmpty();
        assertThatNoAlertMatches();
    }

    @ParameterizedTest
    @MethodSource("burnsByTheFirstDeletion")
    void burnInAWorkloadThatIsKnownToBeRemovedCausesNoEvent(Consumer<FailingEpoch> burn) {
        FailureGroupStatus before = status;
        cluster.controller.workload(WorkloadState.FINISHED);
        deliver(List.of(deleted(0), burn));

        assertThat(cluster.state().incidents()).hasSize(1);
        assertThat(EventComposer.between(Optional.of(before), status))
                .extracting(GroupEvent::reason)
                .doesNotContain("FuseBurnt");
    }

    @ParameterizedTest
    @MethodSource("burnsByTheFirstDeletion")
    void deletedJobLeavesNoIncidentIfTheOperatorStallsBeforeItLearnsOfTheDeletion(Consumer<FailingEpoch> burn) {
        deliver(List.of(deleted(0), burn));
        assertThat(status.incidents).hasSize(1);

        cluster.nowNanos += 12_000_000_000L;
        deliver(List.of(e -> cluster.controller.workload(WorkloadState.FINISHED)));

        assertThat(status.incidents).isEmpty();
    }

    static Stream<List<Consumer<FailingEpoch>>> incidents() {
        return Stream.of(
                List.of(burnsByVerdict(0, VerdictKind.UNREACHABLE)),
                List.of(burnsAndReports(0, failure(Symptom.RAISED, 1, 0, "ValueError"))),
                List.of(VICTIM_BURNS, reports(0, failure(Symptom.RAISED, 1, 0, "ValueError"))),
                List.of(VICTIM_BURNS, declaredFailed(0, VerdictKind.UNREACHABLE)),
                List.of(ALL_SAVE, declaredFailed(0, VerdictKind.APPLICATION_FAILED)),
                List.of(
                        e -> e.cluster.pods.computeIfPresent(
                                uid(0),
                                (uid, pod) -> TestingPod.like(pod)
                                        .ending(true)
                                        .evicted()
                                        .fact()),
                        ALL_SAVE),
                List.of(deleted(0), deleted(1), ALL_SAVE, e -> e.cluster.run(4_990), e -> e.cluster.run(5_000)),
                List.of(
                        e -> e.cluster.controller.spec(
                                new TestingSpec().manual("").spec()),
                        ALL_SAVE));
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void failureOrDrainStaysAnIncidentWhenTheControllerThenDeletesAllPods(List<Consumer<FailingEpoch>> evidence) {
        deliver(evidence);
        deliver(List.of(deleted(0), deleted(1), deleted(2)));

        assertThat(status.incidents).hasSize(1);
        assertThat(status.timeLost).isNotNull();
    }

    @Test
    void groupWhosePodsAllWaitAtASchedulingGateMatchesNoAlertAndLosesNoMoreTime() {
        deliver(List.of(burnsByVerdict(0, VerdictKind.UNREACHABLE)));
        cluster.pods.clear();
        cluster.pod(3, true, false);
        cluster.pods.replaceAll((uid, pod) -> pod.withDiagnosis(Kind.GATED, Optional.of("gated")));
        deliver(List.of(e -> cluster.run(600_000)));

        assertThatNoAlertMatches();
        assertThat(status.conditions.getFirst().getReason()).isEqualTo("SchedulingGated");
        assertThat(status.timeLost.ongoing).isNull();
    }

    private void deliver(List<Consumer<FailingEpoch>> evidence) {
        epoch.after(evidence);
        status = StatusComposer.compose(cluster.state(), Optional.of(status), Instant.EPOCH);
    }

    private void assertThatNoAlertMatches() {
        assertThat(StatusComposer.conditions(cluster.state()))
                .containsEntry("Ready", -1)
                .containsEntry("FuseIntact", -1)
                .containsEntry("Stalled", 0);
    }
}

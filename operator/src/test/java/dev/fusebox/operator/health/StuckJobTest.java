package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what is reported about a job that lacks pods, and that nothing is once it has them. */
class StuckJobTest extends SupervisedGroupFixture {
    private static final String INDEX = "batch.kubernetes.io/job-completion-index";

    @Test
    void jobWithOnlyATerminatingPodLeftLosesTimeUntilThatPodIsGone() {
        evictLostPod();
        cluster.pods.keySet().retainAll(List.of(uid(1)));

        GroupState stuck = cluster.run(FIVE_MINUTES);
        assertThat(stuck.unreplaced()).extracting(PodFact::name).containsExactly("cart-1");
        assertThat(stuck.timeLost().ongoing()).isPresent();

        cluster.pods.clear();
        assertThat(cluster.run(FIVE_MINUTES).timeLost())
                .extracting(TimeLost::interruptions, TimeLost::seconds, TimeLost::memberSeconds, TimeLost::ongoing)
                .containsExactly(1L, 600L, 1_800L, Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"SUSPENDED, false", "FINISHED, false", "REPLACED, true", "RUNNING, true", "UNKNOWN, true"})
    void lastTerminatingPodIsMissedUnlessItsWorkloadHasStopped(WorkloadState workload, boolean missed) {
        evictLostPod();
        cluster.controller.workload(workload);
        assertThat(cluster.run(100).unreplaced()).as("while other pods run").hasSize(1);

        cluster.pods.keySet().retainAll(List.of(uid(1)));
        GroupState stuck = cluster.run(FIVE_MINUTES);
        assertThat(stuck.unreplaced()).hasSize(missed ? 1 : 0);
        assertThat(stuck.timeLost().ongoing().isPresent()).isEqualTo(missed);

        cluster.controller.workload(WorkloadState.RUNNING);
        assertThat(cluster.run(100).unreplaced()).as("after a resumption").hasSize(1);
    }

    @Test
    void stalledJobWithOnlyATerminatingPodLeftKeepsReadyFalseAndMatchesTheAlerts() {
        evictLostPod();
        cluster.pods.keySet().retainAll(List.of(uid(1)));
        FailureGroupStatus before = StatusComposer.compose(cluster.run(0), Optional.empty(), Instant.EPOCH);
        Stall stall = new Stall(Stall.Kind.REPLACEMENTS_CANNOT_START, "why");
        cluster.controller.remediation(RemediationView.EMPTY.under(
                VirtualCluster.SPEC.remediation(),
                Stalls.NONE.with(Stalls.Source.BLOCKED_ACTION, () -> Optional.of(stall))));

        GroupState stuck = cluster.run(60_000);

        assertThat(StatusComposer.conditions(stuck)).containsEntry("Ready", 0).containsEntry("Stalled", 1);
        assertThat(StatusComposer.compose(stuck, Optional.of(before), Instant.EPOCH.plusSeconds(60))
                        .conditions
                        .getFirst()
                        .getMessage())
                .startsWith("Only terminating pods are left: cart-1.");
    }

    @Test
    void terminatingPodIsNotMissedOnceItHasAReplacementOrTheJobHasCompleted() {
        evictLostPod();
        assertThat(cluster.state().unreplaced()).hasSize(1);

        cluster.pod(3, true, false);
        assertThat(cluster.run(100).unreplaced()).isEmpty();

        List.of(0, 2, 3).forEach(number -> change(number, pod -> pod.finished(true)));
        assertThat(cluster.run(100).unreplaced()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacedPodIsMissedAgainOnlyIfTheOthersAreDeletedAfterAFailure(boolean fails) {
        cluster = VirtualCluster.intact(3);
        cluster.pod(3, true, true);
        cluster.run(100);
        agents(fails ? FuseState.BURNT : FuseState.INTACT, 0, 2);
        cluster.run(100);

        cluster.pods.keySet().retainAll(List.of(uid(3)));

        assertThat(cluster.run(100).unreplaced()).hasSize(fails ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 0", "4, 1"})
    void indexedPodOfFourIsMissedUnlessMinMembersDeclaresThatThreeAreEnough(int minMembers, int missed) {
        cluster.pods(4).controller.spec(new TestingSpec().minMembers(minMembers).spec());
        List.of(0, 1, 2, 3).forEach(number -> index(number, number));
        delete(1, 30);
        assertThat(cluster.run(100).unreplaced()).hasSize(missed);

        cluster.pod(4, true, false);
        index(4, 1);
        assertThat(cluster.run(100).unreplaced()).isEmpty();
    }

    @Test
    void replacementThatFitsNoNodeStallsTheGroupAfterFiveMinutesInTheSchedulersWords() {
        evictLostPod();
        addUnschedulable(3);
        assertThat(cluster.run(FIVE_MINUTES - 1).remediation().stall()).isEmpty();

        Stall stall = cluster.run(1).remediation().stall().orElseThrow();
        assertThat(stall.kind()).isEqualTo(Stall.Kind.REPLACEMENTS_CANNOT_START);
        assertThat(stall.message()).contains("cart-3: Insufficient cpu");

        cluster.pod(3, true, false);
        assertThat(cluster.run(1).remediation().stall()).isEmpty();
    }

    @Test
    void podThatFitsNoNodeStallsANewGroupOnlyIfThatNeedsIt() {
        attached(4);
        addUnschedulable(3);
        assertThat(cluster.run(FIVE_MINUTES).remediation().stall().map(Stall::kind))
                .contains(Stall.Kind.MEMBERS_CANNOT_START);

        cluster.controller.spec(new TestingSpec().minMembers(3).spec());
        assertThat(cluster.run(1).remediation().stall()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"LeaderWorkerSet, LeaderCreated", "JobSet, dependsOn", "RayCluster, all pods at once"})
    void unreadyFirstPodThatWaitsForTheGroupIsReportedAsADeadlockUnderAnyOwner(String kind, String remedy) {
        cluster.pods(1);
        change(
                0,
                pod -> pod.owner(new Owner("v1", kind, "serve", "u"))
                        .command(RUNS)
                        .running(true)
                        .ready(ConditionStatus.FALSE));
        attach(0);
        supervisors(SupervisorReport.State.WAITING, 0);
        cluster.run(100);

        assertThat(cluster.run(FIVE_MINUTES).remediation().stall().orElseThrow().message())
                .contains(kind + " serve", "cart-0", remedy);
    }

    private void evictLostPod() {
        training(3);
        losePod1();
        delete(1, 30);
        cluster.run(0);
    }

    private void index(int number, int index) {
        change(number, pod -> pod.labels(Map.of("app", "cart", INDEX, String.valueOf(index))));
    }

    private void addUnschedulable(int number) {
        cluster.pod(number, true, false);
        change(number, pod -> pod.on("").address(""));
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> pod.withDiagnosis(Kind.UNSCHEDULABLE, Optional.of("Insufficient cpu")));
        cluster.run(0);
    }
}

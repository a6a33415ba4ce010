package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.FailingEpoch.failure;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.Roster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A command fails, all three pods are deleted, and three others take their place under the same names. */
class NewRunTest {
    private final VirtualCluster cluster = new VirtualCluster();

    /** Gives the pod of a rank its owner and labels. */
    interface Workload {
        TestingPod own(TestingPod pod, int rank);
    }

    static Stream<Arguments> successors() {
        Workload bare = (pod, rank) -> pod.owner(Owner.NONE);
        return Stream.of(
                Arguments.of("a Job's replacements", job("a"), job("a"), true),
                Arguments.of("another Job", job("a"), job("b"), false),
                Arguments.of("a JobSet's restart", jobSet("a", 0), jobSet("a", 1), true),
                Arguments.of("a restart of a JobSet without the UID label", jobSet("", 0), jobSet("", 1), true),
                Arguments.of("another JobSet", jobSet("a", 1), jobSet("b", 0), false),
                Arguments.of("another JobSet that has restarted", jobSet("a", 1), jobSet("b", 1), false),
                Arguments.of("a LeaderWorkerSet's restart", leaderWorkerSet("a", 0), leaderWorkerSet("a", 1), true),
                Arguments.of("another LeaderWorkerSet", leaderWorkerSet("a", 0), leaderWorkerSet("b", 0), false),
                Arguments.of("pods without an owner", bare, bare, false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("successors")
    void onlyTheSameRunIsToldTheErrorAndTheGroupKeepsItsHistory(
            String name, Workload first, Workload next, boolean sameRun) {
        start(0, first);
        failAndDelete(0, 0);

        Roster roster = start(3, next);

        assertThat(roster.hasFirstError()).isEqualTo(sameRun);
        assertThat(roster.hasBlame()).isEqualTo(sameRun);
        assertThat(cluster.state().incidents().getFirst().firstError()).isPresent();
        assertThat(cluster.state().timeLost().seconds()).isEqualTo(sameRun ? 65 : 5);
        assertThat(cluster.state().timeLost().interruptions()).isEqualTo(1);

        failAndDelete(3, 0);
        assertThat(cluster.state()
                        .incidents()
                        .getFirst()
                        .firstError()
                        .orElseThrow()
                        .getRepeats())
                .isEqualTo(sameRun ? 2 : 1);
    }

    @Test
    void newRunIsNotStalledBecauseTheLastOneWasGivenUpAndIsToldItsOwnErrors() {
        start(0, job("a"));
        failAndDelete(0, 1);
        assertThat(cluster.state().remediation().stall()).isPresent();

        start(3, job("b"));
        assertThat(cluster.state().remediation().stall()).isEmpty();

        failAndDelete(3, 0);
        assertThat(start(6, job("b")).getFirstError().getEpoch()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"a, 1, true", "b, 0, false"})
    void leaderThatNeverSawTheOldPodsTellsTheErrorOnlyToARestartedJobSet(String uid, int attempt, boolean told) {
        start(0, jobSet("a", 0));
        failAndDelete(0, 0);
        changeLeader();

        assertThat(start(3, jobSet(uid, attempt)).hasFirstError()).isEqualTo(told);
    }

    @Test
    void jobThatIsCreatedAgainBetweenTwoLeadersIsNotGivenUpForTheOldError() {
        start(0, job("a"));
        fail(0, 1);
        changeLeader();
        cluster.pods.clear();

        assertThat(start(3, job("b")).hasFirstError()).isFalse();
        assertThat(cluster.state().remediation().stall()).isEmpty();
        assertThat(cluster.state().incidents().getFirst().firstError()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"a, 0, 2", "b, 3, 1"})
    void newLeaderCountsAStoredErrorOnlyForTheRunOfThePodThatFailed(String uid, int first, int repeats) {
        start(0, job("a"));
        fail(0, 0);
        cluster.pods.clear();
        start(first, job(uid));
        changeLeader();
        cluster.run(100);

        fail(first, 0);

        assertThat(cluster.state().incidents().getFirst().firstError())
                .map(FirstError::getRepeats)
                .contains(repeats);
    }

    private void changeLeader() {
        GroupState state = cluster.state();
        RestoredStatus stored = new RestoredStatus(
                state.life(), state.incidents(), List.of(), state.timeLost(), false, Optional.empty(), Attempts.EMPTY);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
    }

    private static Workload job(String uid) {
        return (pod, rank) -> pod.owner(new Owner("batch/v1", "Job", "cart", uid));
    }

    private static Workload jobSet(String uid, int attempt) {
        String uidLabel = uid.isEmpty() ? "other" : "jobset.sigs.k8s.io/jobset-uid";
        return (pod, rank) -> pod.owner(new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "cart", uid + attempt))
                .labels(Map.of("app", "cart", uidLabel, uid, "jobset.sigs.k8s.io/restart-attempt", "" + attempt));
    }

    /** The workers' StatefulSet is created anew with each leader pod. */
    private static Workload leaderWorkerSet(String uid, int attempt) {
        return (pod, rank) -> pod.owner(
                new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "cart", rank == 0 ? uid : uid + attempt));
    }

    private Roster start(int first, Workload workload) {
        List<Integer> numbers = List.of(first, first + 1, first + 2);
        for (int number : numbers) {
            int rank = number - first;
            cluster.pod(number, true, false);
            cluster.pods.computeIfPresent(
                    uid(number),
                    (uid, pod) -> workload.own(TestingPod.like(pod).named("cart-" + rank), rank)
                            .fact());
            cluster.attach(number);
        }
        List.of(100, 60_000, 100).forEach(cluster::run);
        numbers.forEach(number -> cluster.report(number, cluster.state().epoch(), FuseState.INTACT));
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.INTACT);
        return cluster.rosters(first).getLast();
    }

    private void failAndDelete(int number, int giveUpAfter) {
        fail(number, giveUpAfter);
        cluster.pods.clear();
        cluster.run(5_000);
    }

    private void fail(int number, int giveUpAfter) {
        CommandFailure.Builder failure =
                failure(Symptom.RAISED, 1, 0, "ValueError").setBurntFuse(true).setGiveUpAfter(giveUpAfter);
        failure.getErrorBuilder().setStep(7);
        cluster.agentStates.report(
                uid(number),
                VirtualCluster.groupReport(cluster.state().epoch(), 1, FuseState.BURNT).toBuilder()
                        .setCause(Cause.newBuilder().setKind(Cause.Kind.SIGNAL).addSubjects(uid(number)))
                        .build());
        new FailingEpoch(cluster).after(List.of(FailingEpoch.reports(number, failure)));
    }
}

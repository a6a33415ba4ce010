package dev.fusebox.operator.health;

import static dev.fusebox.operator.facts.GroupType.CLUSTERED_SERVICE;
import static dev.fusebox.operator.facts.GroupType.DISTRIBUTED_JOB;
import static dev.fusebox.operator.facts.GroupType.MODEL_REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.kubernetes.readers.StatusReader;
import dev.fusebox.operator.status.EndedGroup;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupTypeTest extends SupervisedGroupFixture {
    private static final PodFact.Containers OF_A_JOB = new PodFact.Containers(false, OptionalInt.empty(), 0, "", true);
    private static final Owner LEADER_WORKER_SET =
            new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "llm", "o");

    @Test
    void groupHasNoTypeUntilItHasAPod() {
        assertThat(cluster.run(100).type()).isEmpty();
        assertThat(status().type).isNull();
    }

    @Test
    void serversWithoutFuseboxRunAreAClusteredService() {
        cluster.pods(3);

        assertThat(status().type).isEqualTo("ClusteredService");
    }

    @Test
    void serversUnderServingAreAModelReplicaUnlessFuseboxRunStartsThem() {
        cluster.pods(3)
                .controller
                .spec(new TestingSpec().readinessByConnections().spec());
        assertThat(status().type).isEqualTo("ModelReplica");

        change(0, pod -> pod.command(RUNS));
        assertThat(status().type).isEqualTo("DistributedJob");
    }

    @Test
    void podsThatAreMeantToFinishAreAJobOnlyIfAllAre() {
        cluster.pods(3);
        change(0, pod -> pod.containers(OF_A_JOB));
        assertThat(type()).isEqualTo(CLUSTERED_SERVICE);

        changeAll(pod -> pod.containers(OF_A_JOB));
        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);
    }

    @Test
    void jobWhoseCommandsHaveSteppedAsideIsStillAJob() {
        cluster.pods(3);
        changeAll(pod -> pod.command(RUNS.steppedAside()));

        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);
    }

    @Test
    void finishedPodCountsOnlyWhenNoOtherIsLeft() {
        cluster.pods(3);
        change(0, pod -> pod.command(RUNS).finished(true));
        assertThat(type()).isEqualTo(CLUSTERED_SERVICE);

        cluster.pods.keySet().retainAll(Set.of(VirtualCluster.uid(0)));
        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);
    }

    @Test
    void jobWhoseScriptCallsFuseboxRunStaysAJobUnderANewLeaderThatHasNotHeardIt() {
        cluster.pods(3);
        attach(0);
        assertThat(type()).isEqualTo(CLUSTERED_SERVICE);
        supervisors(SupervisorReport.State.WAITING, 0);
        RestoredStatus stored = StatusReader.stored(Optional.of(status()), cluster.nowNanos);

        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, new AgentStates(), cluster.nowNanos);

        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);
    }

    @Test
    void jobBecomesAServiceOnceItsNewPodsAreIntactWithoutFuseboxRun() {
        cluster.pods(3);
        changeAll(pod -> pod.command(RUNS));
        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);

        changeAll(pod -> pod.command(CommandFact.PLAIN));
        assertThat(type()).isEqualTo(DISTRIBUTED_JOB);

        cluster.formed();
        assertThat(type()).isEqualTo(CLUSTERED_SERVICE);
    }

    @Test
    void groupKeepsItsTypeWithoutPodsAndAfterItsWorkloadHasGone() {
        cluster.pods(3)
                .controller
                .spec(new TestingSpec().readinessByConnections().spec());
        type();
        cluster.pods.clear();

        assertThat(type()).isEqualTo(MODEL_REPLICA);
        assertThat(EndedGroup.status(status(), 1, Instant.EPOCH).type).isEqualTo("ModelReplica");
    }

    @Test
    void replaceTakesThePlaceOfPodActionInAJobAndTheStatusSaysSo() {
        cluster.pods(3)
                .controller
                .spec(new TestingSpec().policy(evicting().replace().policy()).spec());
        changeAll(pod -> pod.command(RUNS));

        assertThat(ignored())
                .containsExactly("Fusebox ignores podAction Evict and forceDelete and actOnPeersOnly in this"
                        + " DistributedJob, because remediation.replace repairs its pods.");
        RemediationPolicy inForce = cluster.controller.spec().remediation();
        assertThat(inForce.podAction()).isEqualTo(PodAction.NONE);
        assertThat(inForce.forceDelete() || inForce.actOnPeersOnly()).isFalse();
    }

    @Test
    void jobWithoutReplaceKeepsPodActionAndForceDelete() {
        cluster.pods(3)
                .controller
                .spec(new TestingSpec().policy(evicting().policy()).spec());
        changeAll(pod -> pod.command(RUNS));

        assertThat(ignored()).isEmpty();
        assertThat(cluster.controller.spec().remediation()).isEqualTo(evicting().policy());
    }

    @Test
    void serviceKeepsPodActionBesideReplace() {
        RemediationPolicy policy = evicting().replace().policy();
        cluster.pods(3).controller.spec(new TestingSpec().policy(policy).spec());

        assertThat(ignored()).isEmpty();
        assertThat(cluster.controller.spec().remediation()).isEqualTo(policy);
    }

    @Test
    void defaultPodActionBesideReplaceIsNoProblem() {
        TestingPolicy policy = new TestingPolicy(Mode.ENFORCE).pod(PodAction.RESTART);
        cluster.pods(3)
                .controller
                .spec(new TestingSpec().policy(policy.replace().policy()).spec());
        changeAll(pod -> pod.command(RUNS));

        assertThat(ignored()).isEmpty();
        assertThat(cluster.controller.spec().remediation().podAction()).isEqualTo(PodAction.NONE);
    }

    @Test
    void limitsForJobsAreAProblemInAServiceButNotInAJob() {
        TestingSpec spec = new TestingSpec()
                .detection(VirtualCluster.SPEC.detection().toBuilder()
                        .setHangBurnWhenAllWaitAfterSeconds(60)
                        .setHangBurnWhenLifelessAfterSeconds(60)
                        .build())
                .policy(new TestingPolicy(Mode.OBSERVE)
                        .maxSecondsWithoutProgress(60)
                        .policy());
        cluster.pods(3).controller.spec(spec.spec());
        assertThat(ignored())
                .containsExactly("Fusebox ignores burnWhenAllWaitAfterSeconds and burnWhenLifelessAfterSeconds and"
                        + " maxSecondsWithoutProgress in this ClusteredService, because no command runs under"
                        + " fusebox-run.");

        changeAll(pod -> pod.command(RUNS));
        assertThat(ignored()).isEmpty();
    }

    @Test
    void fateThatRestartsIsAProblemInAReplicaOfALeaderWorkerSet() {
        cluster.pods(3)
                .controller
                .spec(new TestingSpec()
                        .readinessByConnections()
                        .fate(Fate.RESTART_PODS)
                        .spec());
        assertThat(ignored()).isEmpty();

        changeAll(pod -> pod.owner(LEADER_WORKER_SET));
        assertThat(ignored())
                .containsExactly("Fusebox ignores fate RestartPods in this ModelReplica, because the pods' own"
                        + " controller restarts them together.");
    }

    private static TestingPolicy evicting() {
        return new TestingPolicy(Mode.ENFORCE)
                .pod(PodAction.EVICT)
                .forceDelete(true)
                .actOnPeersOnly(true);
    }

    private void changeAll(UnaryOperator<TestingPod> how) {
        for (int i = 0; i < 3; i++) {
            change(i, how);
        }
    }

    private GroupType type() {
        return cluster.run(100).type().orElseThrow();
    }

    private FailureGroupStatus status() {
        return StatusComposer.compose(cluster.run(100), Optional.empty(), Instant.EPOCH);
    }

    private List<String> ignored() {
        return Stream.ofNullable(status().problems)
                .flatMap(List::stream)
                .filter(problem -> problem.reason.equals("SettingIgnored"))
                .map(problem -> problem.message)
                .toList();
    }
}

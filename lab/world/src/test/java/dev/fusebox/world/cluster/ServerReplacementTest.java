package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One replica of a LeaderWorkerSet without fusebox-run, under a profile that extends serving and replaces pods. */
class ServerReplacementTest {
    private static final int LOAD_SECONDS = 100;

    /** A replica whose pods have taken {@link #LOAD_SECONDS} to become ready. */
    private static final class Server implements AutoCloseable {
        final World world;
        final SimGroup group;
        final IndexedWorkload workload;
        final List<SimPod> firstPods;

        Server(int size, Grants grants) {
            world = new World(size, size + 2, grants);
            world.referee.stop.run();
            group = world.addGroup("job", size, "'podAction':'None','replace':true");
            group.owner = SimOwner.LEADER_WORKER_SET;
            group.edit("'minMembers':" + size);
            world.api.merge(
                    group.path,
                    "{'metadata':{'annotations':{'fusebox.dev/readiness':'group','fusebox.dev/readiness-by':'connections'}}}");
            workload = new IndexedWorkload(world, group, 1, FailurePolicy.unlimited(group.owner));
            world.warmUp();
            firstPods = group.pods();
            firstPods.forEach(pod -> world.api.mergeStatus(
                    pod.path,
                    "{'startTime':'%s','conditions':[{'type':'Ready','status':'True','lastTransitionTime':'%s'}]}"
                            .formatted(world.wall().minusSeconds(LOAD_SECONDS), world.wall())));
            world.run(10);
        }

        Server() {
            this(2, UnattendedJob.GRANTS);
        }

        /** Freezes the worker. The simulated pods have no connections, so this reports the leader's wait for it. */
        void holdOut() {
            workload.pod(1).setFrozen(true);
            world.run(10);
            GroupReport.Builder report = GroupReport.newBuilder()
                    .setGroupEpoch(GroupEpoch.newBuilder()
                            .setGroup("job/job")
                            .setEpoch(group.status().path("epoch").asLong()))
                    .setFuse(FuseState.BURNT)
                    .setHeldOut(true);
            workload.pod(0).forge(AgentMessage.newBuilder().setGroup(report).build());
        }

        void expectNewPodsWithin(int seconds) {
            boolean renewed = world.runUntil(
                    () -> group.pods().size() == group.replicas
                            && group.pods().stream().allMatch(pod -> pod.agentRuns() && !firstPods.contains(pod)),
                    seconds);
            assertThat(renewed).as(world::timeline).isTrue();
        }

        void expectNoActionFor(int seconds) {
            world.run(seconds);
            assertThat(world.referee.actions()).as(world::timeline).isEmpty();
        }

        void expectObstacle(String reason) {
            assertThat(group.reason("RemediationAllowed")).as(world::timeline).isEqualTo(reason);
        }

        @Override
        public void close() {
            world.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"2,0", "2,1", "4,0", "4,3"})
    void podOnALostNodeIsEvictedAtTheStaleLeaseAndNewPodsRunWithinAMinute(int size, int index) {
        try (Server server = new Server(size, UnattendedJob.GRANTS)) {
            SimPod lost = server.workload.pod(index);
            lost.node.powerOff();

            server.world.run(22);
            assertThat(lost.isLive()).as(server.world::timeline).isFalse();
            server.expectNewPodsWithin(60 - 22);
        }
    }

    @Test
    void replicaStaysWhileItsAgentsAreStoppedKilledOrCutOffFromTheOperator() {
        try (Server server = new Server()) {
            SimPod worker = server.workload.pod(1);
            worker.setAgentStopped(true);
            server.expectNoActionFor(2 * LOAD_SECONDS);
            worker.setAgentStopped(false);
            worker.operatorBlocked = true;
            server.workload.pod(0).killAgent(5);
            server.expectNoActionFor(2 * LOAD_SECONDS);
        }
    }

    @Test
    void heldOutReplicaIsReplacedAfterAsLongAsItsLoadTook() {
        try (Server server = new Server()) {
            server.holdOut();

            server.expectNoActionFor(LOAD_SECONDS - 1);
            server.expectObstacle("WithinLoadTime");
            server.expectNewPodsWithin(45);
            assertThat(server.world.referee.forced.pods()).isEmpty();
        }
    }

    @Test
    void heldOutReplicaWaitsWhileAnotherLoads() {
        try (Server server = new Server()) {
            String other = "/api/v1/namespaces/job/pods/other";
            server.world.api.store(other, """
                    {'metadata':{'name':'other','uid':'other','namespace':'job','creationTimestamp':'%s',
                      'labels':{'leaderworkerset.sigs.k8s.io/name':'set'}},'spec':{'containers':[{'name':'app'}]}}
                    """.formatted(server.world.wall()));
            server.holdOut();

            server.expectNoActionFor(LOAD_SECONDS + 30);
            server.expectObstacle("OtherReplicaStarting");
            server.world.api.remove(other);
            server.expectNewPodsWithin(60);
        }
    }

    @Test
    void pauseAndDisruptionBudgetKeepThePodOfALostNode() {
        try (Server server = new Server()) {
            server.group.editRemediation("'pauseRequests':['a person']");
            server.group.setEvictionsRefused(true);
            server.workload.pod(1).node.powerOff();

            server.expectNoActionFor(70);
            server.expectObstacle("Paused");
            server.group.editRemediation("'pauseRequests':[]");
            server.expectNoActionFor(30);
            server.expectObstacle("PDBBlocked");
            server.group.setEvictionsRefused(false);
            server.expectNewPodsWithin(40);
        }
    }

    @Test
    void withoutTheGrantThePodOfALostNodeStays() {
        try (Server server = new Server(2, new Grants(Set.of(), Set.of(), false, false))) {
            server.workload.pod(1).node.powerOff();

            server.expectNoActionFor(70);
            server.expectObstacle("RightsMissing");
        }
    }
}

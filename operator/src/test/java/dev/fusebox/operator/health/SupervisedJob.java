package dev.fusebox.operator.health;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.GroupPlanner;
import dev.fusebox.operator.repair.RepairPlanner;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A job of three pods that trains, for the tests of repairs. Pod N is on nodeN. */
public final class SupervisedJob extends SupervisedGroupFixture {
    public static final List<Integer> PODS = List.of(0, 1, 2);

    private final Set<Integer> cutFromPeers = new HashSet<>();
    private final Set<Integer> cutFromOperator = new HashSet<>();

    public SupervisedJob() {
        training(PODS.size());
        PODS.forEach(number -> change(number, pod -> pod.running(true)));
    }

    /** The other agents burn the fuse, and accuse the pod. Its command runs on. */
    public void cutFromPeers(int number) {
        cutFromPeers.add(number);
        PODS.stream().filter(peer -> peer != number).forEach(peer -> {
            agents(FuseState.BURNT, peer);
            cluster.accuse(peer, number, 1);
            supervisors(SupervisorReport.State.WAITING, peer);
        });
    }

    /** The pod alone reaches verdicts, and so accuses the others. */
    public void cutFromPeersAndAccuseThem(int number) {
        cutFromPeers.add(number);
        agents(FuseState.BURNT, 0, 1, 2);
        PODS.stream().filter(peer -> peer != number).forEach(peer -> cluster.accuse(number, peer, 1));
    }

    public void cutFromOperator(int number) {
        cutFromOperator.add(number);
        cluster.agentStates.detached(VirtualCluster.uid(number), cluster.nowNanos);
    }

    public void evict(int number, long graceSeconds) {
        delete(number, graceSeconds);
    }

    /** Each agent that reaches the operator reports its probes of the others. */
    public void runOneSecond() {
        PODS.stream().filter(number -> !cutFromOperator.contains(number)).forEach(number -> {
            cluster.agentStates.onContact(VirtualCluster.uid(number), cluster.nowNanos);
            PODS.forEach(peer ->
                    cluster.probes(number, peer, !cutFromPeers.contains(number) && !cutFromPeers.contains(peer)));
        });
        cluster.run(1_000);
    }

    public List<PodFact> pods() {
        return List.copyOf(cluster.pods.values());
    }

    public AgentStates agentStates() {
        return cluster.agentStates;
    }

    public Moment now() {
        return new Moment(cluster.nowNanos, Instant.EPOCH.plusNanos(cluster.nowNanos), true, 0);
    }

    public RepairPlanner.Group group() {
        GroupController controller = cluster.controller;
        return new RepairPlanner.Group(
                controller.spec(),
                cluster.state(),
                this::pods,
                controller.fence(),
                controller.ladder().answer(),
                List.of(),
                new GroupPlanner());
    }
}

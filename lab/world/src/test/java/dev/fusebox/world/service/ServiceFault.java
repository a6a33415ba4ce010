package dev.fusebox.world.service;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One thing that happens to a service.
 *
 * @param second its time after the service's warm-up
 * @param member chooses the pod, or its node
 * @param amount its length in seconds, where 0 is for ever; for {@link Kind#SCALE}, the new number of replicas
 */
record ServiceFault(int second, Kind kind, int member, int amount) {
    private static final int EVICTION_RETRY_SECONDS = 5;
    private static final int DRAIN_BEFORE_REBOOT_SECONDS = 40;

    private static final Set<Kind> OF_NODES = Set.of(
            Kind.LOSE_NODE,
            Kind.DRAIN,
            Kind.CUT_NODE,
            Kind.SILENCE_KUBELET,
            Kind.REBOOT_AS_PLANNED,
            Kind.LOSE_POD_NETWORK);

    enum Kind {
        CRASH,
        HANG,
        SLOW,
        DAMAGE,
        LOSE_NODE,
        /** The node is cordoned for the fault's length, and its pods' evictions are repeated until then. */
        DRAIN,
        ROLL_OUT,
        SCALE,
        /** The pod is deleted, and the init container of the next pod never ends. */
        HANG_IN_INIT,
        /** The cluster autoscaler marks the node as a candidate for removal. */
        SOFT_TAINT,
        /** The agent dies, and comes back inside its container. */
        CRASH_AGENT,
        /** The agent's whole container is killed. */
        KILL_AGENT,
        LOSE_LEADER,
        CUT_NODE,
        CUT_POD,
        /** The kubelet alone loses the API server. */
        SILENCE_KUBELET,
        /** The operator's leader runs on the member's node, whose pods reach only each other and the API server. */
        ISOLATE_WITH_LEADER,
        STOP_AGENT,
        BLOCK_PEER_PORT,
        BLOCK_ALL_PEER_PORTS,
        /** The agent reaches neither its peers nor the operator. */
        BLOCK_AGENT,
        /** The node is drained, switched off for the fault's length, and uncordoned. */
        REBOOT_AS_PLANNED,
        /** The node's pods reach no other node, while its kubelet works. */
        LOSE_POD_NETWORK,
        /** Two nodes are lost that have the pods of another service. */
        LOSE_OTHER_NODES,
        /** A Job with the servers' labels runs. */
        BACK_UP,
        /** A second ReplicaSet with the servers' labels has a wrong image. */
        PREVIEW
    }

    /** Returns the time by which the fault has ended, unless it lasts for ever. */
    int lastSecond() {
        return switch (kind) {
            case SCALE -> second;
            case REBOOT_AS_PLANNED -> second + DRAIN_BEFORE_REBOOT_SECONDS + amount;
            default -> second + amount;
        };
    }

    void inject(Service service) {
        Optional<ServicePod> target = target(service);
        service.world.log("FAULT " + this + target.map(pod -> " at " + pod).orElse(""));
        switch (kind) {
            case CRASH -> target.filter(pod -> !pod.isOnLostNode()).ifPresent(ServicePod::crash);
            case HANG -> onServer(target, Server::hang);
            case SLOW -> onServer(target, server -> server.slowDown(amount > 0 ? amount : Double.POSITIVE_INFINITY));
            case DAMAGE -> target.filter(pod -> !pod.isOnLostNode()).ifPresent(service::damage);
            case LOSE_NODE -> target.ifPresent(pod -> lose(service, pod.node));
            case DRAIN -> target.ifPresent(pod -> drain(service, pod.node, amount));
            case ROLL_OUT -> service.rollOut();
            case SCALE -> service.scale(amount);
            case HANG_IN_INIT ->
                target.ifPresent(pod -> {
                    service.nextInitHangs = true;
                    service.delete(pod);
                });
            case SOFT_TAINT ->
                target.ifPresent(pod -> pod.node.addTaint("DeletionCandidateOfClusterAutoscaler", "PreferNoSchedule"));
            case CRASH_AGENT -> target.ifPresent(ServicePod::crashAgent);
            case KILL_AGENT -> target.ifPresent(ServicePod::killAgent);
            case LOSE_LEADER -> service.world.operators.leader().ifPresent(leader -> leader.lose(amount));
            case CUT_NODE -> target.ifPresent(pod -> service.network.cut(pod.node, amount));
            case CUT_POD -> target.ifPresent(pod -> service.network.cut(pod, amount));
            case SILENCE_KUBELET -> target.ifPresent(pod -> silence(service, pod.node));
            case ISOLATE_WITH_LEADER -> target.ifPresent(pod -> isolateWithLeader(service, pod.node));
            case STOP_AGENT -> target.ifPresent(pod -> pod.stopAgent(amount));
            case BLOCK_PEER_PORT -> target.ifPresent(pod -> service.network.blockPeerPort(pod::equals, amount));
            case BLOCK_ALL_PEER_PORTS -> service.network.blockPeerPort(pod -> true, amount);
            case BLOCK_AGENT -> target.ifPresent(pod -> service.network.blockAgent(pod, amount));
            case REBOOT_AS_PLANNED ->
                target.ifPresent(pod -> {
                    drain(service, pod.node, DRAIN_BEFORE_REBOOT_SECONDS + amount);
                    service.world.after(DRAIN_BEFORE_REBOOT_SECONDS, () -> lose(service, pod.node));
                });
            case LOSE_POD_NETWORK -> target.ifPresent(pod -> service.network.isolatePodsOf(pod.node, amount));
            case LOSE_OTHER_NODES -> service.neighbours.loseTwoNodes(amount);
            case BACK_UP -> service.neighbours.backUp(amount);
            case PREVIEW -> service.neighbours.preview(amount);
        }
    }

    /**
     * Chooses by index, so that the fault hits the same member of a service and of its twin. A node's fault also hits
     * when that member's pod has just left, as it may have on only one side.
     */
    Optional<ServicePod> target(Service service) {
        List<ServicePod> live = service.pods().stream()
                .filter(pod -> !pod.isDeleted())
                .sorted(Comparator.comparingInt(pod -> pod.index))
                .toList();
        int index = member % Math.max(1, service.wanted());
        Optional<ServicePod> own =
                live.stream().filter(pod -> pod.index == index).findFirst();
        if (OF_NODES.contains(kind)) {
            return own.or(() -> service.newestPod(index));
        }
        if (service.spec.hasStableMembers()) {
            return own;
        }
        return live.stream()
                .filter(pod -> pod.index >= index)
                .findFirst()
                .or(() -> live.stream().findFirst());
    }

    private static void onServer(Optional<ServicePod> target, Consumer<Server> fault) {
        target.flatMap(pod -> pod.main.server()).ifPresent(fault);
    }

    private void lose(Service service, SimNode node) {
        service.powerOff(node);
        if (amount > 0) {
            service.world.after(amount, () -> {
                service.world.log(node + " boots");
                node.powerOn();
            });
        }
    }

    private void silence(Service service, SimNode node) {
        node.kubeletSilent = true;
        service.world.after(amount, () -> node.kubeletSilent = false);
    }

    private void isolateWithLeader(Service service, SimNode node) {
        service.world.operators.leader().ifPresent(leader -> leader.node = Optional.of(node));
        service.network.isolatePodsOf(node, amount);
    }

    private static void drain(Service service, SimNode node, int seconds) {
        node.heldByPerson = true;
        node.setUnschedulable(true);
        for (int after = 0; after < seconds; after += EVICTION_RETRY_SECONDS) {
            service.world.after(
                    after,
                    () -> service.pods().stream()
                            .filter(pod -> pod.node == node && !pod.isDeleted())
                            .forEach(service::tryEviction));
        }
        service.world.after(seconds, () -> {
            node.heldByPerson = false;
            node.setUnschedulable(false);
        });
    }

    @Override
    public String toString() {
        return kind + "(" + member + (amount > 0 || kind == Kind.SCALE ? ", " + amount : "") + ")@" + second;
    }
}

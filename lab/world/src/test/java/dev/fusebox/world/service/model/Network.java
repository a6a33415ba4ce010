package dev.fusebox.world.service.model;

import dev.fusebox.operator.worker.Ports;
import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The faults of the network between the service's pods, its clients and the operator. Each drops packets silently. */
public final class Network {
    private final Service service;
    private final List<SimNode> cutNodes = new ArrayList<>();
    private final List<SimNode> islands = new ArrayList<>();
    private final List<ServicePod> cutPods = new ArrayList<>();
    private final List<Predicate<ServicePod>> withoutPeers = new ArrayList<>();
    private final List<ServicePod> withoutOperator = new ArrayList<>();
    private final Set<ServicePod> cutHosts = new HashSet<>();

    Network(Service service) {
        this.service = service;
    }

    /** Cuts the node off from everything, also from the API server. */
    public void cut(SimNode node, double seconds) {
        hold(cutNodes, node, seconds);
    }

    /** Cuts the node's pods off from other nodes. The node and its pods still reach the API server. */
    public void isolatePodsOf(SimNode node, double seconds) {
        hold(islands, node, seconds);
    }

    /** Cuts the pod off from everything, also from its kubelet's probes. */
    public void cut(ServicePod pod, double seconds) {
        hold(cutPods, pod, seconds);
    }

    /** Blocks the port on which the agents of these pods talk to their peers. */
    public void blockPeerPort(Predicate<ServicePod> pods, double seconds) {
        hold(withoutPeers, pods, seconds);
    }

    /** Blocks all traffic of the pod's agent, as a policy does that allows only the server's port. */
    public void blockAgent(ServicePod pod, double seconds) {
        blockPeerPort(pod::equals, seconds);
        hold(withoutOperator, pod, seconds);
    }

    /** Returns whether packets pass between the pod and a sender on that node, or on a node without members or faults. */
    boolean connects(Optional<SimNode> sender, ServicePod pod) {
        return pod.node.hasPower()
                && !isCut(pod)
                && (sender.equals(Optional.of(pod.node))
                        || (isOpen(pod.node) && sender.map(this::isOpen).orElse(true)));
    }

    /** Returns whether the kernel of a pod answers the replica, which it also does for a closed port. */
    boolean getsAnswer(Replica replica, Ports.Target target) {
        return service.pods().stream()
                .filter(pod -> target.address().equals("m" + pod.host))
                .anyMatch(pod -> connects(replica.node, pod) && (target.port() == Server.PORT || !blocksPeersOf(pod)));
    }

    boolean isCut(ServicePod pod) {
        return cutPods.contains(pod);
    }

    boolean blocksPeersOf(ServicePod pod) {
        return withoutPeers.stream().anyMatch(blocked -> blocked.test(pod));
    }

    boolean blocksOperatorOf(ServicePod pod) {
        return withoutOperator.contains(pod);
    }

    /** Applies the faults to the agents' network. */
    void update() {
        service.world.nodes.forEach(node -> node.setCutOff(cutNodes.contains(node)));
        for (ServicePod pod : service.selected().toList()) {
            boolean cut = isCut(pod) || !isOpen(pod.node) || blocksPeersOf(pod);
            if (cut ? cutHosts.add(pod) : cutHosts.remove(pod)) {
                service.world.hosts.setCutOff(pod.host, cut);
            }
        }
    }

    private boolean isOpen(SimNode node) {
        return !cutNodes.contains(node) && !islands.contains(node);
    }

    private <T> void hold(List<T> faults, T target, double seconds) {
        faults.add(target);
        update();
        service.world.after(seconds, () -> {
            service.world.log("a fault of the network ends");
            faults.remove(target);
            update();
        });
    }
}

package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.model.Index;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The operator's cache of the pods, nodes and nodes' Leases that its watches deliver, reduced to the fields that
 * Fusebox uses. It is the evidence about a failure that does not depend on the agents. A pod is stored together with
 * what its node adds: the zone, and a warning about a wrong clock. Not thread-safe.
 */
public final class ClusterFacts {
    private final Map<String, PodFact> pods = new HashMap<>();
    private final Index<String> byNamespace = new Index<>();
    private final Index<String> byNode = new Index<>();
    private final Map<String, NodeFact> nodes = new HashMap<>();
    /** The deleted nodes that still have pods. */
    private final Set<String> gone = new HashSet<>();
    /** By node, the text that tells the user that the node's clock is wrong. */
    private final Map<String, String> wrongClocks = new HashMap<>();

    /** The pods whose commands have stepped aside, as the watch has last delivered them. */
    private final Map<String, PodFact> asideAsRead = new HashMap<>();

    private final NodeLeaseTracker leases = new NodeLeaseTracker();

    /** Adds or updates a pod. Returns whether anything changed. */
    public boolean pod(PodFact pod) {
        if (!pod.command().aside()) {
            asideAsRead.replace(pod.uid(), pod);
        }
        PodFact updated = withNodeFacts(
                pod(pod.uid()).map(known -> keepLearnt(known, pod)).orElse(pod));
        PodFact before = pods.put(pod.uid(), updated);
        if (before != null && !before.node().equals(pod.node())) {
            byNode.remove(before.node(), pod.uid());
        }
        byNode.add(pod.node(), pod.uid());
        byNamespace.add(pod.namespace(), pod.uid());
        return !updated.equals(before);
    }

    /**
     * Carries over what a pod's object does not show, and an update from the watch would otherwise erase: what its
     * workload (such as its Job) allows Fusebox to do with its command, whether the command needs its rank, and whether
     * it has stepped aside, which means that it is no longer supervised.
     */
    private static PodFact keepLearnt(PodFact known, PodFact read) {
        CommandFact ruled = read.command().with(known.command().rules());
        CommandFact command = known.command()
                .wrapped()
                .filter(_ -> ruled.wrapped().flatMap(WrappedCommand::report).isEmpty())
                .flatMap(WrappedCommand::report)
                .map(ruled::with)
                .orElse(ruled);
        return read.with(
                known.command().aside() ? command.steppedAside(known.command().asideUntilRestart()) : command);
    }

    /** Records that the pod's command has stepped aside. Returns whether anything changed. */
    public boolean steppedAside(String uid, boolean untilRestart) {
        pod(uid).ifPresent(pod -> asideAsRead.putIfAbsent(uid, pod));
        return command(uid, command -> command.steppedAside(untilRestart));
    }

    /** Records that a command which had stepped aside has a supervisor again. Returns whether anything changed. */
    public boolean supervisedAgain(String uid) {
        PodFact read = asideAsRead.remove(uid);
        PodFact known = pods.get(uid);
        if (read == null || known == null) {
            return false;
        }
        pods.put(
                uid, withNodeFacts(read.with(read.command().with(known.command().rules()))));
        return true;
    }

    /** Changes what is known of a pod's command. Returns whether anything changed. */
    public boolean command(String uid, UnaryOperator<CommandFact> change) {
        PodFact before = pods.get(uid);
        return before != null
                && !before.equals(pods.merge(uid, before, (pod, same) -> pod.with(change.apply(pod.command()))));
    }

    /**
     * Returns the node's state. When the kubelet has stopped renewing the node's Lease, the condition Ready is ignored,
     * because it may be out of date.
     */
    public NodeState nodeState(String name, long nowNanos) {
        Optional<NodeFact> node = node(name);
        if (leases().freshness(name, nowNanos).isStale()) {
            return node.filter(known -> known.closure() == NodeFact.Closure.POWERED_OFF)
                            .isPresent()
                    ? NodeState.OFF
                    : NodeState.SILENT;
        }
        return node.filter(known -> known.ready() == ConditionStatus.TRUE).isPresent()
                ? NodeState.READY
                : NodeState.NOT_READY;
    }

    /** Removes a deleted pod and returns its last state. */
    public Optional<PodFact> podGone(String uid) {
        Optional<PodFact> was = Optional.ofNullable(pods.remove(uid));
        asideAsRead.remove(uid);
        was.ifPresent(pod -> {
            byNamespace.remove(pod.namespace(), uid);
            byNode.remove(pod.node(), uid);
        });
        was.map(PodFact::node)
                .filter(gone::contains)
                .filter(node -> podsOn(node).isEmpty())
                .ifPresent(gone::remove);
        return was;
    }

    /** Returns the pod with that UID. */
    public Optional<PodFact> pod(String uid) {
        return Optional.ofNullable(pods.get(uid));
    }

    /** Returns all pods of a namespace. */
    public List<PodFact> podsIn(String namespace) {
        return byNamespace.get(namespace).stream().map(pods::get).toList();
    }

    /**
     * Adds or updates a node.
     *
     * @return the UIDs of the pods on the node; empty if the node did not change
     */
    public Set<String> node(NodeFact node) {
        gone.remove(node.name());
        NodeFact before = nodes.put(node.name(), node);
        if (node.equals(before)) {
            return Set.of();
        }
        List<PodFact> on = podsOn(node.name());
        on.stream().filter(p -> !p.zone().equals(node.zone())).forEach(this::pod);
        return on.stream().map(PodFact::uid).collect(Collectors.toSet());
    }

    /**
     * Removes a deleted node.
     *
     * @return the UIDs of the pods on the node
     */
    public Set<String> nodeGone(String name) {
        nodes.remove(name);
        wrongClocks.remove(name);
        leases.onDelete(name);
        List<PodFact> on = podsOn(name);
        if (!on.isEmpty()) {
            gone.add(name);
        }
        return on.stream().map(PodFact::uid).collect(Collectors.toSet());
    }

    /** Sets or clears the warning about a node's clock, and returns the UIDs of the pods that changed. */
    public Set<String> wrongClock(String node, Optional<String> diagnosis) {
        if (diagnosis.equals(Optional.ofNullable(wrongClocks.get(node)))) {
            return Set.of();
        }
        diagnosis.ifPresentOrElse(text -> wrongClocks.put(node, text), () -> wrongClocks.remove(node));
        return podsOn(node).stream().filter(this::pod).map(PodFact::uid).collect(Collectors.toSet());
    }

    /** Returns the node of that name. */
    public Optional<NodeFact> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** Returns a live view of all nodes; do not keep it. */
    public Collection<NodeFact> nodes() {
        return nodes.values();
    }

    /** Returns a live view of the deleted nodes that were not recreated and still have pods; do not keep it. */
    public Set<String> nodesGone() {
        return Collections.unmodifiableSet(gone);
    }

    /** Returns the tracker of the nodes' Leases. */
    public NodeLeaseTracker leases() {
        return leases;
    }

    /**
     * Adds what the pod's node says about it. Only a pod that uses TLS gets the warning about the clock, because the
     * harm of a wrong clock is that certificates are rejected.
     */
    private PodFact withNodeFacts(PodFact pod) {
        return node(pod.node())
                .map(n -> pod.withZone(n.zone()))
                .orElse(pod)
                .withDiagnosis(
                        Kind.WRONG_CLOCK,
                        Optional.ofNullable(wrongClocks.get(pod.node())).filter(text -> pod.peerTls()));
    }

    /** Returns all pods on a node. */
    public List<PodFact> podsOn(String node) {
        return byNode.get(node).stream().map(pods::get).toList();
    }
}

package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.ClusterFacts;
import java.util.Map;

/** Tells whether a pod has its node to itself, and whether it could get another. */
public record Room(ClusterFacts cluster, RemediationPolicy policy) {
    /** A pod sees all devices of its node, so those that it reports may be another pod's. */
    boolean hasNodeToItself(PodFact pod) {
        Map<String, Long> own = pod.scheduling().devices();
        return cluster.node(pod.node())
                .filter(node -> isFreeFor(pod, node))
                .filter(node -> own.isEmpty()
                        || own.entrySet().stream()
                                .anyMatch(device -> device.getValue()
                                        .equals(node.standing().devices().get(device.getKey()))))
                .isPresent();
    }

    /** Without a spare, the new pod would at best come back, and at worst find its node taken by another job. */
    public boolean hasSpareFor(PodFact pod) {
        return cluster.node(pod.node()).stream()
                .anyMatch(own -> cluster.nodes().stream()
                        .filter(node -> !node.name().equals(own.name())
                                && node.standing().pool().equals(own.standing().pool()))
                        .filter(node -> node.takesPods()
                                && !node.isClosedTo(pod)
                                && node.standing().avoidance() != Avoidance.AVOIDED
                                && !policy.namesFaultOf(node))
                        .anyMatch(node -> isFreeFor(pod, node)));
    }

    /** Every node has pods of the system. So only pods with devices count or, for a job without any, those with an agent. */
    private boolean isFreeFor(PodFact pod, NodeFact node) {
        boolean needsDevices = !pod.scheduling().devices().isEmpty();
        return cluster.podsOn(node.name()).stream()
                .filter(other -> other.live() && !other.uid().equals(pod.uid()))
                .noneMatch(other -> needsDevices ? !other.scheduling().devices().isEmpty() : other.injected());
    }
}

package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a Node into a {@link NodeFact}. Pure. */
public final class NodeReader {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final Set<String> CONTROL_PLANE =
            Set.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

    /** Taints of tools that maintain or remove a node. A plain cordon is not among them. */
    static final Set<String> MAINTENANCE_TAINTS = Set.of(
            "node.kubernetes.io/out-of-service",
            "node.cloudprovider.kubernetes.io/shutdown",
            // medik8s NodeMaintenance, and SelfNodeRemediation with its current key and the one used until 2025
            "medik8s.io/drain",
            "remediation.medik8s.io/self-node-remediation",
            "medik8s.io/remediation",
            "kubevirt.io/drain",
            // Karpenter
            "karpenter.sh/disrupted",
            "karpenter.sh/disruption",
            // cluster-autoscaler
            "ToBeDeletedByClusterAutoscaler",
            "DeletionCandidateOfClusterAutoscaler");

    private static final Set<String> POWERED_OFF_TAINTS =
            Set.of("node.kubernetes.io/out-of-service", "node.cloudprovider.kubernetes.io/shutdown");

    /** A remediator that Fusebox has called removes these only when Fusebox deletes its object. */
    private static final Set<String> REMEDIATOR_TAINTS = Set.of(
            "remediation.medik8s.io/self-node-remediation",
            "medik8s.io/remediation",
            "node.kubernetes.io/out-of-service");

    /** Annotations that indicate maintenance if their value is not false. */
    static final Set<String> MAINTENANCE_ANNOTATIONS =
            Set.of("weave.works/kured-reboot-in-progress", "kured.dev/reboot-in-progress");

    /** Conditions that indicate maintenance while they are True. */
    static final Set<String> MAINTENANCE_CONDITIONS = Set.of("Maintenance", "UnderMaintenance", "VMEventScheduled");

    private NodeReader() {}

    /** Returns the fields of the node that the operator uses. */
    public static NodeFact fact(Node node) {
        ObjectMeta metadata = node.getMetadata();
        Map<String, String> labels = LabelsAndAnnotations.labels(metadata);
        List<NodeCondition> conditions = Optional.ofNullable(node.getStatus())
                .map(s -> s.getConditions())
                .orElse(List.of());
        List<Taint> taints =
                Optional.ofNullable(node.getSpec()).map(s -> s.getTaints()).orElse(List.of());
        return new NodeFact(
                metadata.getName(),
                metadata.getUid(),
                labels.getOrDefault(ZONE, ""),
                conditions.stream()
                        .filter(c -> c.getType().equals("Ready"))
                        .findFirst()
                        .map(c -> ConditionStatus.of(c.getStatus()))
                        .orElse(ConditionStatus.UNKNOWN),
                CONTROL_PLANE.stream().anyMatch(labels::containsKey),
                LabelsAndAnnotations.excluded(metadata),
                maintenance(metadata, conditions, taints),
                Optional.ofNullable(node.getSpec())
                        .map(s -> Boolean.TRUE.equals(s.getUnschedulable()))
                        .orElse(false),
                taints.stream()
                        .anyMatch(taint -> NodeFact.TAINT.equals(taint.getKey()) && !StandingReader.isSoft(taint)),
                Stream.of(NodeFact.MARKER, NodeFact.REMEDIATED)
                        .flatMap(key -> Stream.ofNullable(
                                LabelsAndAnnotations.annotations(metadata).get(key)))
                        .filter(mark -> !NodeMark.isOfAvoidance(mark))
                        .findFirst()
                        .orElse(""),
                StandingReader.read(node, taints),
                conditions.stream()
                        .map(c -> (c.getType() + "=" + c.getStatus()).intern())
                        .collect(Collectors.toUnmodifiableSet()),
                closure(taints));
    }

    private static NodeFact.Closure closure(List<Taint> taints) {
        if (taints.stream().map(Taint::getKey).anyMatch(POWERED_OFF_TAINTS::contains)) {
            return NodeFact.Closure.POWERED_OFF;
        }
        return taints.stream().anyMatch(taint -> isForMaintenance(taint) || CondemningTaints.condemns(taint))
                ? NodeFact.Closure.CLOSED
                : NodeFact.Closure.NONE;
    }

    /** An autoscaler may leave a soft taint for good on a node that it never removes, so that is no maintenance. */
    private static boolean isForMaintenance(Taint taint) {
        return MAINTENANCE_TAINTS.contains(taint.getKey()) && !StandingReader.isSoft(taint);
    }

    private static boolean maintenance(ObjectMeta metadata, List<NodeCondition> conditions, List<Taint> taints) {
        Map<String, String> annotations = LabelsAndAnnotations.annotations(metadata);
        return metadata.getDeletionTimestamp() != null
                || taints.stream()
                        .filter(taint -> !(annotations.containsKey(NodeFact.REMEDIATED)
                                && REMEDIATOR_TAINTS.contains(taint.getKey())))
                        .anyMatch(NodeReader::isForMaintenance)
                || MAINTENANCE_ANNOTATIONS.stream()
                        .anyMatch(key -> !annotations.getOrDefault(key, "false").equals("false"))
                || conditions.stream()
                        .anyMatch(c -> MAINTENANCE_CONDITIONS.contains(c.getType()) && "True".equals(c.getStatus()));
    }
}

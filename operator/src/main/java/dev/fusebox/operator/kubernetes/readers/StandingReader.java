package dev.fusebox.operator.kubernetes.readers;

import static java.util.Objects.requireNonNullElse;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import dev.fusebox.operator.rules.BadNodeMark;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a Node's pool, its record, and the taints that steer new pods. Pure. */
final class StandingReader {
    private static final String INSTANCE_TYPE = "node.kubernetes.io/instance-type";

    /** This many characters of a boot ID tell two boots of one node apart. */
    private static final int BOOT_LENGTH = 8;

    private StandingReader() {}

    static NodeStanding read(Node node, List<Taint> taints) {
        Map<String, String> annotations = LabelsAndAnnotations.annotations(node.getMetadata());
        Optional<String> stored = Optional.ofNullable(annotations.get(NodeFact.RECORD));
        NodeRecord record =
                new NodeRecord(boot(node), stored.map(StoredRecord::read).orElse(List.of()));
        // The mark of a bad node tells that a pod has left it. Releases up to 0.5.0 wrote only these marks.
        for (String key : List.of(NodeFact.MARKER, NodeFact.WAS_BAD)) {
            for (BadNodeMark mark : BadNodeMark.parse(annotations.getOrDefault(key, "")).stream()
                    .toList()) {
                record = record.with(mark.since(), NodeRecord.What.LEFT, mark.group());
            }
        }
        return new NodeStanding(
                pool(node).intern(),
                DeviceContainers.devices(Stream.ofNullable(node.getStatus()).map(NodeStatus::getCapacity)),
                taints.stream()
                        .filter(taint ->
                                "NoSchedule".equals(taint.getEffect()) && !NodeFact.TAINT.equals(taint.getKey()))
                        .map(taint -> (taint.getKey() + "=" + requireNonNullElse(taint.getValue(), "")).intern())
                        .collect(Collectors.toUnmodifiableSet()),
                record,
                stored.equals(StoredRecord.text(record)) && !annotations.containsKey(NodeFact.WAS_BAD),
                avoidance(taints, annotations));
    }

    private static Avoidance avoidance(List<Taint> taints, Map<String, String> annotations) {
        if (taints.stream().anyMatch(taint -> NodeFact.TAINT.equals(taint.getKey()) && isSoft(taint))) {
            return Avoidance.AVOIDED;
        }
        return NodeMark.isOfAvoidance(annotations.getOrDefault(NodeFact.MARKER, ""))
                ? Avoidance.CLEARED
                : Avoidance.NONE;
    }

    static boolean isSoft(Taint taint) {
        return "PreferNoSchedule".equals(taint.getEffect());
    }

    private static String boot(Node node) {
        String id = Optional.ofNullable(node.getStatus())
                .map(NodeStatus::getNodeInfo)
                .map(NodeSystemInfo::getBootID)
                .orElse("");
        return id.substring(0, Math.min(BOOT_LENGTH, id.length()));
    }

    /** The number of a node's devices does not count, because a node that has lost one stays in its pool. */
    private static String pool(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getCapacity().keySet().stream())
                .filter(resource -> resource.contains("/"))
                .sorted()
                .collect(Collectors.joining(
                        " ",
                        LabelsAndAnnotations.labels(node.getMetadata()).getOrDefault(INSTANCE_TYPE, "") + ":",
                        ""));
    }
}

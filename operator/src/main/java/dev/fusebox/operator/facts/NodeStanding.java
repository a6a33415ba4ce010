package dev.fusebox.operator.facts;

import java.util.Map;
import java.util.Set;

/**
 * What decides whether a job's pod should be placed on a node, beyond the node's health and its cordon.
 *
 * @param pool equal for nodes with the same instance type and the same kinds of devices
 * @param devices how many it has of each extended resource
 * @param otherTaints the NoSchedule taints of other tools, each as {@code key=value}
 * @param record includes what the marks of earlier releases tell
 * @param recordIsStored whether the annotation has exactly that record
 */
public record NodeStanding(
        String pool,
        Map<String, Long> devices,
        Set<String> otherTaints,
        NodeRecord record,
        boolean recordIsStored,
        Avoidance avoidance) {
    public static final NodeStanding NONE =
            new NodeStanding("", Map.of(), Set.of(), NodeRecord.EMPTY, true, Avoidance.NONE);

    /** Whether Fusebox has made the node the scheduler's last choice, by a PreferNoSchedule taint. */
    public enum Avoidance {
        NONE,
        AVOIDED,
        /** A person has removed that taint, and only its mark is left. */
        CLEARED
    }

    /** Returns the standing of a node that has only that record. */
    public static NodeStanding of(NodeRecord record) {
        return new NodeStanding("", Map.of(), Set.of(), record, true, Avoidance.NONE);
    }
}

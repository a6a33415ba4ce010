package dev.fusebox.operator.facts;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a pod asks of its node, and whether the node has taken it.
 *
 * @param tolerations the NoSchedule taints that it tolerates, each as {@code key=value}, as {@code key} for any value,
 *     or as an empty text for all taints
 * @param followsPeers whether it must be placed near other pods of its job, as in one rack or node pool
 * @param claims the names of its PersistentVolumeClaims, which outlive it. That of an ephemeral volume does not
 * @param devices how many it asks for of each extended resource
 * @param createdAt empty if it is unknown
 * @param refusedAt when its kubelet refused to admit it, or failed to start a container; empty if neither happened. For a
 *     container that it cannot create, Kubernetes gives no time, so this is the pod's start
 * @param refusalMayPass whether the runtime cannot create a container, as also happens for moments on a busy node
 */
public record Scheduling(
        Set<String> tolerations,
        boolean followsPeers,
        List<String> claims,
        Map<String, Long> devices,
        Optional<Instant> createdAt,
        Optional<Instant> refusedAt,
        boolean refusalMayPass) {
    public static final Scheduling PLAIN =
            new Scheduling(Set.of(), false, List.of(), Map.of(), Optional.empty(), Optional.empty(), false);

    /** Takes a taint as {@code key=value}. */
    boolean tolerates(String taint) {
        return tolerations.contains("")
                || tolerations.contains(taint)
                || tolerations.contains(taint.substring(0, taint.indexOf('=')));
    }
}

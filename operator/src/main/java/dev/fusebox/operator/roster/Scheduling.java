package dev.fusebox.operator.roster;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * What a pod asks of its node, and whether the node has taken it.
 *
 * @param tolerations the NoSchedule taints that it tolerates, each as {@code key=value}, as {@code key} for any value,
 *     or as an empty text for all taints
 * @param followsPeers whether it must be placed near other pods of its job, as in one rack or node pool
 * @param refusedAt when its kubelet refused to admit it, or failed to start a container; empty if neither happened
 */
public record Scheduling(Set<String> tolerations, boolean followsPeers, Optional<Instant> refusedAt) {
    public static final Scheduling PLAIN = new Scheduling(Set.of(), false, Optional.empty());

    /** Takes a taint as {@code key=value}. */
    boolean tolerates(String taint) {
        return tolerations.contains("")
                || tolerations.contains(taint)
                || tolerations.contains(taint.substring(0, taint.indexOf('=')));
    }
}

package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.NodeFact;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * How many nodes of one pool Fusebox may close to new pods as bad, and how many it may make the scheduler's last
 * choice. A job can make any node look bad, so one namespace gets neither the whole pool nor the whole quota.
 * A node that is alone of its kind may be closed, because an autoscaler adds another only for a pod without room.
 * The cluster autoscaler must have the taint as a status taint for that, or it expects the taint on a new node too.
 *
 * @param poolSize the number of worker nodes with the same instance type and the same kinds of devices
 */
public record NodeQuota(int poolSize) {
    /** One namespace gets a twentieth of a large pool, and all together a tenth. */
    private static final int SHARE = 20;

    /** A broken node and a broken spare must both fit the quota of a small pool. */
    private static final int LEAST_FOR_NAMESPACE = 2;

    public static NodeQuota of(String pool, Collection<NodeFact> nodes) {
        return new NodeQuota((int) nodes.stream()
                .filter(node -> !node.controlPlane() && node.standing().pool().equals(pool))
                .count());
    }

    /** Returns whether the namespace gets one more node. {@code holders} has the namespace of each that is taken. */
    public boolean allows(String namespace, List<String> holders) {
        int own = Math.min(Math.max(1, poolSize - 1), Math.max(LEAST_FOR_NAMESPACE, poolSize / SHARE));
        return Collections.frequency(holders, namespace) < own && holders.size() < own + Math.max(1, poolSize / SHARE);
    }
}

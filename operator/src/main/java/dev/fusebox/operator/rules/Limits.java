package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.List;

/**
 * How much of a group and of the cluster is in trouble now.
 *
 * @param unhealthy members, those of one node counted as one
 * @param calmSeconds since more than maxUnhealthy were unhealthy
 * @param agents running members that have not failed
 * @param attached those of them that have a stream to the operator
 */
public record Limits(int members, int unhealthy, long calmSeconds, int agents, int attached, Cluster cluster) {
    /** A new leader makes no repair for this long, so that all requests of the previous one have ended. */
    public static final int WARM_UP_SECONDS = 60;

    /**
     * The figures that all groups share.
     *
     * @param stale nodes whose Lease is stale
     * @param staleWithMembers those of them that have a live pod with an agent
     * @param staleWithPods those of them that have a live or terminating pod with an agent
     * @param heldAlive nodes that carry Fusebox's mark and still renew their Lease
     * @param hasWorkers whether any node is no control plane
     */
    public record Cluster(
            int nodes,
            int stale,
            int staleWithMembers,
            int staleWithPods,
            int heldAlive,
            boolean hasWorkers,
            Grants grants,
            long leadingSeconds,
            boolean loopLate) {
        int tenth() {
            return Math.max(1, nodes / 10);
        }

        /** Returns whether too many nodes fail at once for any repair. */
        public boolean isBreakerOpen() {
            return staleWithMembers > tenth();
        }
    }

    /** Returns what blocks every repair of the group. */
    public List<Reason> against(RemediationPolicy policy) {
        return against(policy, true, true);
    }

    List<Reason> against(RemediationPolicy policy, boolean stormsCount, boolean silentNodesCount) {
        Obstacles found = new Obstacles();
        boolean tooMany = stormsCount && unhealthy > policy.maxUnhealthy().of(members);
        found.add(Reason.BREAKER_OPEN, tooMany || (silentNodesCount && cluster.isBreakerOpen()));
        found.add(Reason.STORM_ACTIVE, tooMany || (stormsCount && calmSeconds < policy.stormCooldownSeconds()));
        // During the warm-up, agents are still on their way to this leader.
        found.add(Reason.TOO_FEW_AGENTS, 10 * attached < 6 * agents && cluster.leadingSeconds() >= WARM_UP_SECONDS);
        return found.all();
    }
}

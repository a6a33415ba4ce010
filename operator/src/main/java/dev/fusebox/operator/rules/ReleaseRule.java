package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.RemediationPolicy;

/**
 * A node is given back when it has been well for healthyDelaySeconds, doubled for each relapse.
 *
 * @param needed whether a member's pod fits no node, so that a node that is well is given back at once
 */
public record ReleaseRule(long wellSeconds, int relapses, boolean needed) {
    private static final int MAX_DOUBLINGS = 6;

    /** Returns whether the Node shows no fault. */
    public static boolean isWell(NodeFact node, RemediationPolicy policy) {
        return node.ready() == ConditionStatus.TRUE && !policy.namesFaultOf(node);
    }

    /** Returns whether the node may be given back now. */
    public boolean allows(NodeFact node, RemediationPolicy policy) {
        long delaySeconds = needed ? 0 : (long) policy.healthyDelaySeconds() << Math.min(MAX_DOUBLINGS, relapses);
        return isWell(node, policy) && !node.maintenance() && !node.excluded() && wellSeconds >= delaySeconds;
    }
}

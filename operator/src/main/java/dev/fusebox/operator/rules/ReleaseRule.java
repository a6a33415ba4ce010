package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.RemediationPolicy;

/** A node is given back when it has been well for healthyDelaySeconds, doubled for each relapse. */
public record ReleaseRule(long wellSeconds, int relapses) {
    private static final int MAX_DOUBLINGS = 6;

    /** Returns whether the Node shows no fault. */
    public static boolean isWell(NodeFact node, RemediationPolicy policy) {
        return node.ready() == ConditionStatus.TRUE && !policy.namesFaultOf(node);
    }

    /** Returns whether the node may be given back now. */
    public boolean allows(NodeFact node, RemediationPolicy policy) {
        long delaySeconds = (long) policy.healthyDelaySeconds() << Math.min(MAX_DOUBLINGS, relapses);
        return isWell(node, policy) && !node.maintenance() && !node.excluded() && wellSeconds >= delaySeconds;
    }
}

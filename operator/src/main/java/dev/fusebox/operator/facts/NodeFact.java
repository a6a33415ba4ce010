package dev.fusebox.operator.facts;

import java.util.Set;

/**
 * The fields of a node that the operator uses. Its Lease is tracked separately, by the time at which the operator saw
 * it change.
 *
 * @param ready its condition Ready
 * @param controlPlane whether it carries a control plane's role
 * @param excluded whether it opted out of remediation
 * @param maintenance whether it is being deleted, or a taint, annotation or condition indicates maintenance
 * @param unschedulable whether it is cordoned, by Fusebox or otherwise
 * @param tainted whether Fusebox's taint closes it to new pods
 * @param marker the value of {@link #MARKER}, else of {@link #REMEDIATED}; empty if it has neither, or is only avoided
 * @param conditions each as {@code Type=Status}
 */
public record NodeFact(
        String name,
        String uid,
        String zone,
        ConditionStatus ready,
        boolean controlPlane,
        boolean excluded,
        boolean maintenance,
        boolean unschedulable,
        boolean tainted,
        String marker,
        NodeStanding standing,
        Set<String> conditions,
        Closure closure) {
    /** What the taints of other tools say about a node. */
    public enum Closure {
        NONE,
        /** The taint of a health checker, or of a tool that maintains or removes the node, keeps new pods away. */
        CLOSED,
        /** Its cloud, or a fencing operator, says that the machine is off. */
        POWERED_OFF
    }

    /** Label or annotation with which a pod or node opts out. */
    public static final String EXCLUDE = "fusebox.dev/exclude-from-remediation";

    /** The key of Fusebox's taint. */
    public static final String TAINT = "fusebox.dev/unreachable";

    /** The node annotation that has the {@link NodeMark} of a cordon or a taint. */
    public static final String MARKER = "fusebox.dev/cordoned-by";

    /** The node annotation that has the {@link NodeMark} of a remediation. */
    public static final String REMEDIATED = "fusebox.dev/remediated-by";

    /** The node annotation that has the {@link NodeRecord}. */
    public static final String RECORD = "fusebox.dev/record";

    /** The node annotation in which releases up to 0.5.0 kept the mark of a bad node after its release. */
    public static final String WAS_BAD = "fusebox.dev/was-bad";

    /** Returns a worker node that is ready and open. A forecast uses it in place of a real one. */
    public static NodeFact healthyWorker(String name, NodeStanding standing) {
        return new NodeFact(
                name,
                "",
                "",
                ConditionStatus.TRUE,
                false,
                false,
                false,
                false,
                false,
                "",
                standing,
                Set.of(),
                Closure.NONE);
    }

    /** Returns whether the scheduler may still put a replacement here. */
    public boolean takesPods() {
        return ready == ConditionStatus.TRUE && !tainted && !unschedulable && closure == Closure.NONE;
    }

    /** Returns whether a cordon or a taint would keep the successor of that pod away. */
    public boolean isClosedTo(PodFact pod) {
        return tainted || unschedulable || !standing.otherTaints().stream().allMatch(pod.scheduling()::tolerates);
    }

    public NodeRecord record() {
        return standing.record();
    }

    /** Returns a node with the same role and opt-out in that state, without maintenance, cordon or marks. */
    public NodeFact inState(ConditionStatus status, boolean taint, Set<String> faults) {
        return new NodeFact(
                name,
                uid,
                zone,
                status,
                controlPlane,
                excluded,
                false,
                false,
                taint,
                "",
                NodeStanding.NONE,
                faults,
                Closure.NONE);
    }
}

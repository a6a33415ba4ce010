package dev.fusebox.operator.facts;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What the owner of a group allows, with defaults filled in: {@code spec.remediation}.
 *
 * @param mode whether repairs are off, only reported, or carried out
 * @param podAction the action allowed on a pod
 * @param forceDelete whether a pod that terminates on a dead node may be deleted by force; never with podAction NONE or MARK_UNREADY
 * @param replace whether the recovery table replaces lost pods and leaves bad nodes, whatever nodeAction says
 * @param maxSecondsWithoutProgress how long a job may keep failing without progress, in every mode
 * @param unsavedWorkSeconds the work that a restart of the job loses; empty if its owner has not stated it
 * @param patienceSeconds how long the kubelet gets to recover a pod first
 * @param nodeAction the action allowed on a node
 * @param template the {@code RemediationTemplate} to instantiate, {@code apiVersion/kind/name}; empty unless nodeAction
 *     is REMEDIATION_TEMPLATE
 * @param maxUnhealthy the limit on unhealthy members, above which no action is taken
 * @param restartDelayMilliseconds before a local restart
 * @param actOnPeersOnly whether strong evidence of peers is enough when Kubernetes sees nothing
 * @param maxActions per window, then Stalled
 * @param windowSeconds length of that window
 * @param minIntervalSeconds between two actions of this group
 * @param stormCooldownSeconds without new actions after a storm
 * @param healthyDelaySeconds how long a node must be healthy before Fusebox undoes its cordon
 * @param pauseRequests reasons; any stops new actions
 * @param nodeConditions those that count as a fault, each as {@code Type=Status}
 * @param unattended whether a created group has got the replacements of its profile
 */
public record RemediationPolicy(
        Mode mode,
        PodAction podAction,
        boolean forceDelete,
        boolean replace,
        int maxSecondsWithoutProgress,
        OptionalInt unsavedWorkSeconds,
        int patienceSeconds,
        NodeAction nodeAction,
        String template,
        CountOrPercent maxUnhealthy,
        int restartDelayMilliseconds,
        boolean actOnPeersOnly,
        int maxActions,
        int windowSeconds,
        int minIntervalSeconds,
        int stormCooldownSeconds,
        int healthyDelaySeconds,
        List<String> pauseRequests,
        Set<String> nodeConditions,
        Unattended unattended) {
    /** The default policy, which changes nothing in the cluster. */
    public static final RemediationPolicy DEFAULT = new RemediationPolicy(
            Mode.OBSERVE,
            PodAction.RESTART,
            false,
            false,
            3_300,
            OptionalInt.empty(),
            30,
            NodeAction.NONE,
            "",
            new CountOrPercent(25, true),
            0,
            false,
            5,
            3_600,
            60,
            60,
            30,
            List.of(),
            Set.of(),
            Unattended.NOT_ASKED);

    public RemediationPolicy {
        forceDelete = forceDelete && podAction != PodAction.NONE && podAction != PodAction.MARK_UNREADY;
        pauseRequests = List.copyOf(pauseRequests);
    }

    /** Returns whether the ladder may call for new pods and other nodes, if only in a dry run. */
    public boolean replacesPods() {
        return replace && mode != Mode.OBSERVE;
    }

    /**
     * Returns whether the recovery table is the source of repairs for the pods of such a group, in place of podAction.
     * The table has no rules for a service.
     */
    boolean leavesPodsToRecovery(GroupType type) {
        return replace && !type.isService();
    }

    /** Returns a copy without podAction, and without the settings that only extend it. */
    RemediationPolicy withoutPodAction() {
        return new RemediationPolicy(
                mode,
                PodAction.NONE,
                /* forceDelete= */ false,
                replace,
                maxSecondsWithoutProgress,
                unsavedWorkSeconds,
                patienceSeconds,
                nodeAction,
                template,
                maxUnhealthy,
                restartDelayMilliseconds,
                /* actOnPeersOnly= */ false,
                maxActions,
                windowSeconds,
                minIntervalSeconds,
                stormCooldownSeconds,
                healthyDelaySeconds,
                pauseRequests,
                nodeConditions,
                unattended);
    }

    /** Returns whether agents may restart their pods in place. */
    public boolean allowsLocalRestarts() {
        return mode == Mode.ENFORCE && pauseRequests.isEmpty() && maxActions > 0;
    }

    /** Returns whether the node has one of the {@code nodeConditions}. */
    public boolean namesFaultOf(NodeFact node) {
        return !Collections.disjoint(nodeConditions, node.conditions());
    }

    /** Whether repairs are off, only reported, or carried out. */
    public enum Mode {
        OBSERVE,
        DRY_RUN,
        ENFORCE
    }

    /** What may be done to a pod. */
    public enum PodAction {
        NONE,
        MARK_UNREADY,
        RESTART,
        EVICT,
        DELETE
    }

    /** What may be done to a node. */
    public enum NodeAction {
        NONE,
        CORDON,
        TAINT,
        REMEDIATION_TEMPLATE
    }

    /** A number, or a percentage. */
    public record CountOrPercent(int value, boolean percent) {
        /** Returns the count, or the percentage of {@code total} rounded down; at least 1. */
        public int of(int total) {
            return Math.max(1, percent ? (int) ((long) total * value / 100) : value);
        }
    }
}

package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.proto.v1.Fate;
import java.util.Set;

/**
 * What the administrator lets groups do. RBAC cannot tell groups apart, so the rights that the operator has only for
 * the chart's unattended.namespaces are kept from other groups here.
 *
 * @param nodeActionNamespaces whose groups may act on nodes; with {@link #ALL}, every group may act on silent nodes
 * @param unattendedNamespaces whose groups with remediation.replace may remove pods and taint nodes
 * @param podActions whether other groups may remove pods, as far as RBAC allows it
 * @param nodeActions whether other groups may act on nodes, as far as RBAC allows it
 * @param avoidsBadNodes whether a node that pods have left may get a taint with the effect PreferNoSchedule
 */
public record Grants(
        Set<String> nodeActionNamespaces,
        Set<String> unattendedNamespaces,
        boolean podActions,
        boolean nodeActions,
        boolean avoidsBadNodes) {
    /** Stands for all namespaces, and covers no live node. */
    public static final String ALL = "*";

    /** Leaves every decision about pods and silent nodes to RBAC. */
    public static final Grants DEFAULT = new Grants(Set.of(ALL), Set.of(), true, true);

    /** Creates grants under which bad nodes are avoided. */
    public Grants(
            Set<String> nodeActionNamespaces,
            Set<String> unattendedNamespaces,
            boolean podActions,
            boolean nodeActions) {
        this(nodeActionNamespaces, unattendedNamespaces, podActions, nodeActions, true);
    }

    /**
     * Returns whether the group needs the right to evict pods. {@code withFallback} counts restarts that become
     * evictions.
     */
    public static boolean needsEviction(GroupSpec spec, boolean withFallback) {
        RemediationPolicy policy = spec.remediation();
        // The chart gives the right to mark a pod together with that to evict it.
        return policy.podAction() == PodAction.MARK_UNREADY
                || policy.podAction() == PodAction.EVICT
                || (policy.podAction() == PodAction.RESTART && withFallback)
                || policy.replace()
                || spec.fate() == Fate.RESTART_PODS;
    }

    /** Returns whether the group needs the right to delete pods. */
    public static boolean needsDeletion(GroupSpec spec) {
        RemediationPolicy policy = spec.remediation();
        return policy.podAction() == PodAction.DELETE || policy.forceDelete() || policy.replace();
    }

    private boolean isUnattended(GroupSpec spec) {
        return spec.remediation().replace() && unattendedNamespaces.contains(spec.namespace());
    }

    /** Returns whether the group must not use the operator's right for that action. A dry run needs no right. */
    public boolean withholds(GroupSpec spec, Action.Kind kind) {
        return spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE
                && switch (kind) {
                    case NONE, RESTART -> false;
                    case MARK_UNREADY, EVICT, FORCE_DELETE -> !podActions && !isUnattended(spec);
                    case DELETE -> !podActions;
                    case TAINT -> !nodeActions && !isUnattended(spec);
                    case CORDON, REMEDIATION_TEMPLATE -> !nodeActions;
                };
    }

    /**
     * Returns whether the group's namespace may use that action on a silent node. Without node actions there is no list
     * to be on: {@link #withholds} then blocks the action, and a dry run still shows it.
     */
    public boolean allowsOnSilentNodes(GroupSpec spec, Action.Kind kind) {
        return !nodeActions || nodeActionNamespaces.contains(ALL) || allowsOnLiveNodes(spec, kind);
    }

    /** Returns whether only unattended.namespaces lets, or has let, the namespace keep a taint on a live node. */
    boolean limitsTaintsOf(String namespace) {
        return !nodeActions || (unattendedNamespaces.contains(namespace) && !nodeActionNamespaces.contains(namespace));
    }

    /** Returns whether what the group's jobs have seen of a live node may be written into that node's record. */
    public boolean keepsRecordsOf(GroupSpec spec) {
        return allowsOnLiveNodes(spec, Action.Kind.TAINT) && !withholds(spec, Action.Kind.TAINT);
    }

    /** Returns whether groups of the namespace may write into the records of nodes. */
    public boolean keepsRecordsOf(String namespace) {
        return unattendedNamespaces.contains(namespace) || (nodeActions && nodeActionNamespaces.contains(namespace));
    }

    /** A tenant can make any live node look bad, so the administrator must have named the namespace. */
    boolean allowsOnLiveNodes(GroupSpec spec, Action.Kind kind) {
        return nodeActionNamespaces.contains(spec.namespace()) || (kind == Action.Kind.TAINT && isUnattended(spec));
    }
}

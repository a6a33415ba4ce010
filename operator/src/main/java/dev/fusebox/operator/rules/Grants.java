package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.util.Set;

/**
 * What the administrator lets groups do. RBAC cannot tell groups apart, so the rights that the operator has only for
 * the chart's unattended.namespaces are kept from other groups here.
 *
 * @param nodeActionNamespaces whose groups may act on nodes; empty for all
 * @param unattendedNamespaces whose groups with remediation.replace may remove pods and taint nodes
 * @param podActions whether other groups may remove pods, as far as RBAC allows it
 * @param nodeActions whether other groups may act on nodes, as far as RBAC allows it
 */
public record Grants(
        Set<String> nodeActionNamespaces, Set<String> unattendedNamespaces, boolean podActions, boolean nodeActions) {
    /** Leaves every decision to RBAC. */
    public static final Grants DEFAULT = new Grants(Set.of(), Set.of(), true, true);

    private boolean isUnattended(GroupSpec spec) {
        return spec.remediation().replace() && unattendedNamespaces.contains(spec.namespace());
    }

    /** Returns whether the group must not use the operator's right for that action. A dry run needs no right. */
    public boolean withholds(GroupSpec spec, Action.Kind kind) {
        return spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE
                && switch (kind) {
                    case NONE, RESTART -> false;
                    case EVICT, FORCE_DELETE -> !podActions && !isUnattended(spec);
                    case DELETE -> !podActions;
                    case TAINT -> !nodeActions && !isUnattended(spec);
                    case CORDON, REMEDIATION_TEMPLATE -> !nodeActions;
                };
    }

    /** Returns whether the group's namespace may use that action on a silent node. */
    public boolean allowsOnSilentNodes(GroupSpec spec, Action.Kind kind) {
        return nodeActionNamespaces.isEmpty() || allowsOnLiveNodes(spec, kind);
    }

    /** A tenant can make any live node look bad, so the administrator must have named the namespace. */
    boolean allowsOnLiveNodes(GroupSpec spec, Action.Kind kind) {
        return nodeActionNamespaces.contains(spec.namespace()) || (kind == Action.Kind.TAINT && isUnattended(spec));
    }
}

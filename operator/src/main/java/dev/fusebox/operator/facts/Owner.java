package dev.fusebox.operator.facts;

import java.util.Map;
import java.util.Set;

/**
 * A pod's controlling owner, or the top of the owner chain if that is known.
 *
 * @param kind such as StatefulSet; empty if the pod has no owner
 */
public record Owner(String apiVersion, String kind, String name, String uid) {
    private static final String TEMPLATE_HASH = "pod-template-hash";

    public Owner {
        apiVersion = apiVersion.intern();
        kind = kind.intern();
        name = name.intern();
        uid = uid.intern();
    }

    /** Stands for no owner; such a pod is never replaced. */
    public static final Owner NONE = new Owner("", "", "", "");

    /** Returns whether the owner restarts its pods as a group by itself. It does not notice a dead node. */
    public boolean restartsItsOwnGroup() {
        return isLeaderWorkerSet() || (kind.equals("JobSet") && apiVersion.startsWith("jobset.x-k8s.io/"));
    }

    /** Returns whether the owner is a StatefulSet, Deployment or DaemonSet of Kubernetes itself. */
    public boolean runsServers() {
        return apiVersion.equals("apps/v1")
                && Set.of("StatefulSet", "Deployment", "DaemonSet").contains(kind);
    }

    /** Returns whether the owner is a DaemonSet, whose new pod comes to the node of the old one. */
    public boolean isDaemonSet() {
        return kind.equals("DaemonSet");
    }

    boolean isLeaderWorkerSet() {
        return kind.equals("LeaderWorkerSet") && apiVersion.startsWith("leaderworkerset.x-k8s.io/");
    }

    /**
     * Returns the Deployment of a ReplicaSet, with the ReplicaSet's UID, and any other owner as it is. A Deployment puts
     * a hash into its pods' labels, and at the end of its ReplicaSets' names.
     */
    public Owner orItsDeployment(Map<String, String> podLabels) {
        String suffix = "-" + podLabels.getOrDefault(TEMPLATE_HASH, "");
        boolean ofDeployment = kind.equals("ReplicaSet")
                && podLabels.containsKey(TEMPLATE_HASH)
                && name.length() > suffix.length()
                && name.endsWith(suffix);
        return ofDeployment
                ? new Owner("apps/v1", "Deployment", name.substring(0, name.length() - suffix.length()), uid)
                : this;
    }

    /** Returns whether the pod has an owner. */
    public boolean present() {
        return !kind.isEmpty();
    }
}

package dev.fusebox.operator.roster;

/**
 * A pod's controlling owner, or the top of the owner chain if that is known.
 *
 * @param kind such as StatefulSet; empty if the pod has no owner
 */
public record Owner(String apiVersion, String kind, String name, String uid) {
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
        return (kind.equals("LeaderWorkerSet") && apiVersion.startsWith("leaderworkerset.x-k8s.io/"))
                || (kind.equals("JobSet") && apiVersion.startsWith("jobset.x-k8s.io/"));
    }

    /** Returns whether the pod has an owner. */
    public boolean present() {
        return !kind.isEmpty();
    }
}

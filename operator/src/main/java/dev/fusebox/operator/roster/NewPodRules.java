package dev.fusebox.operator.roster;

/**
 * What a workload allows for the replacement of one of its pods.
 *
 * @param evictionsLeft how many more evicted pods the workload survives, at most
 * @param hasSpareRestart whether the controller would recreate all pods, and could do so once more afterwards
 */
public record NewPodRules(long evictionsLeft, boolean hasSpareRestart, Placement placement) {
    /** The rules of a pod whose workload was not read. */
    public static final NewPodRules UNKNOWN = new NewPodRules(Long.MAX_VALUE, false, Placement.FREE);

    /** Where the new pod can run, from the most places to the fewest. */
    public enum Placement {
        FREE,
        /** Each pod has a volume of its own, which may be a disk of its node. */
        OWN_VOLUME,
        /** The template names the node. */
        PINNED
    }
}

package dev.fusebox.operator.facts;

/**
 * What a workload allows for the replacement of one of its pods.
 *
 * @param evictionsLeft how many more evicted pods the workload survives, at most
 * @param failuresLeft how many more failed pods or killed containers it survives, at most. Where the kubelet restarts
 *     containers, the restarts so far are not subtracted
 * @param hasSpareRestart whether the controller would recreate all pods, and could do so once more afterwards
 * @param delaySeconds how long the controller waits at least between this pod's end and the creation of its successor.
 *     While the workload lacks a pod, it is the delay of that pod instead. 0 if there is none, or it is unknown
 * @param sharesDelay whether each lost pod doubles that delay for all pods, which the workload's status shows only in
 *     part
 */
public record NewPodRules(
        long evictionsLeft,
        long failuresLeft,
        boolean hasSpareRestart,
        Placement placement,
        long delaySeconds,
        boolean sharesDelay) {
    /** The rules of a pod whose workload was not read. */
    public static final NewPodRules UNKNOWN =
            new NewPodRules(Long.MAX_VALUE, Long.MAX_VALUE, false, Placement.FREE, 0, false);

    /** Where the new pod can run, from the most places to the fewest. */
    public enum Placement {
        FREE,
        /** Each pod has a volume of its own, which may be a disk of its node. */
        OWN_VOLUME,
        /** The template names the node. */
        PINNED
    }
}

package dev.fusebox.operator.health.recovery;

/**
 * The rungs of the ladder: the ways in which a job can recover, from the mildest to the most disruptive. The status
 * stores their names.
 */
public enum Rung {
    /** All commands start again, in containers that keep running. */
    RESTART("restart the commands"),
    /** A pod is evicted, and its controller creates another. */
    NEW_POD("replace the pod"),
    /** The pod's node is tainted before the eviction, so that the new pod lands elsewhere. */
    ANOTHER_NODE("move the pod"),
    /** The commands exit, and the workload's controller does what it would have done without Fusebox. */
    HAND_OVER("hand the job over to its controller");

    final String words;

    Rung(String words) {
        this.words = words;
    }
}

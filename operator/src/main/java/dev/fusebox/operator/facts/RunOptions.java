package dev.fusebox.operator.facts;

/**
 * What a pod's spec shows of its {@code fusebox-run}. The options count only for a supervisor that does not state them.
 *
 * @param container the name of the container that runs it; empty if none does
 * @param restarts false if it has {@code --restarts=0}
 * @param burnsOnJoin false if it has {@code --on-join continue}
 */
public record RunOptions(String container, boolean restarts, boolean burnsOnJoin) {
    /** The options of a pod whose spec does not name {@code fusebox-run}. */
    public static final RunOptions NONE = new RunOptions("", true, false);
}

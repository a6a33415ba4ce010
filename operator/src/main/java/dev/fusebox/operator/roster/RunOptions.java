package dev.fusebox.operator.roster;

/**
 * What a pod's spec shows of its {@code fusebox-run}. Only the forecast depends on it.
 *
 * @param container the name of the container that runs it; empty if none does
 * @param watchesRanks whether it has {@code --watch-ranks}
 * @param savesFirst whether it has {@code --save-within}
 * @param restarts false if it has {@code --restarts=0}
 */
public record RunOptions(String container, boolean watchesRanks, boolean savesFirst, boolean restarts) {
    /** The options of a pod whose spec does not name {@code fusebox-run}. */
    public static final RunOptions NONE = new RunOptions("", false, false, true);
}

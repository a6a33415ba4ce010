package dev.fusebox.operator.roster;

/**
 * What a pod's spec shows of its {@code fusebox-run}.
 *
 * @param container the name of the container that runs it; empty if none does
 * @param watchesRanks whether it has {@code --watch-ranks}
 * @param savesFirst whether it has {@code --save-within}
 * @param restarts false if it has {@code --restarts=0}
 * @param burnsOnJoin false if it has {@code --on-join continue}; counts only until the supervisor states that itself
 */
public record RunOptions(
        String container, boolean watchesRanks, boolean savesFirst, boolean restarts, boolean burnsOnJoin) {
    /** The options of a pod whose spec does not name {@code fusebox-run}. */
    public static final RunOptions NONE = new RunOptions("", false, false, true, false);
}

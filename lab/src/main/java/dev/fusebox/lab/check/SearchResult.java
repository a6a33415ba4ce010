package dev.fusebox.lab.check;

import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param states the number of distinct states reached
 * @param transitions the number of steps between them, faults included
 * @param depth the length of the shortest path to the farthest state
 * @param unsettled the number of states in which something must still happen
 * @param complete whether every state within the bounds was explored before the search ended
 * @param violation the first violation found, with a shortest trace; empty if there is none
 */
record SearchResult(
        int states, long transitions, int depth, int unsettled, boolean complete, Optional<Violation> violation) {
    /**
     * A violated invariant.
     *
     * @param rule a description of the violation
     * @param trace the steps that lead to the violation, one per line
     */
    record Violation(String rule, List<String> trace) {
        Violation {
            trace = List.copyOf(trace);
        }
    }
}

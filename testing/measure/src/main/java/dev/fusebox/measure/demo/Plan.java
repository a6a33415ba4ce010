package dev.fusebox.measure.demo;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.command.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The validated options of the demo.
 *
 * @param root the checkout
 * @param neighbours the number of busy pods next to the group
 * @param context the kubeconfig's context of another cluster; empty for the embedded one
 * @param faults the faults, each repeated {@code runs} times
 * @param keep whether the sample stays afterwards
 * @param seed the seed of the waits between runs
 * @param csv the file for raw samples
 */
record Plan(
        Path root,
        int members,
        int nodes,
        int neighbours,
        List<FaultKind> faults,
        Optional<String> context,
        boolean keep,
        int runs,
        long seed,
        Optional<Path> csv) {
    static final int MIN_MEMBERS = 2;
    static final int MAX_MEMBERS = 16;
    static final int MAX_NODES = 16;
    static final int MAX_NEIGHBOURS = 32;

    Plan {
        faults = List.copyOf(faults);
        within("--members", members, MIN_MEMBERS, MAX_MEMBERS);
        within("--nodes", nodes, 1, MAX_NODES);
        within("--neighbours", neighbours, 0, MAX_NEIGHBOURS);
        within("--runs", runs, 1, 10_000);
        if (faults.contains(FaultKind.NODE) && nodes < 2) {
            throw new CommandFailure(
                    "--fault node: with one node there is no survivor elsewhere; use --nodes 2 or more");
        }
        if (context.isPresent() && (faults.contains(FaultKind.CUT) || faults.contains(FaultKind.NODE))) {
            throw new CommandFailure(
                    "--context: cut and node need access to the nodes, which only the embedded cluster gives;"
                            + " use --fault app, kill, hang or none, or leave --context away");
        }
        if (context.isPresent() && neighbours > 0) {
            throw new CommandFailure("--neighbours: only the embedded cluster has them; leave --context away");
        }
    }

    boolean isSeries() {
        return runs > 1 || faults.size() > 1;
    }
}

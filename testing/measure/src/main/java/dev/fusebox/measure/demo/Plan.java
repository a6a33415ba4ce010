package dev.fusebox.measure.demo;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.command.CommandFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the demo shall do.
 *
 * @param root the checkout
 * @param neighbours busy pods beside the group
 * @param context the kubeconfig's context of a foreign cluster; empty for the embedded one
 * @param faults each is repeated {@code runs} times
 * @param keep whether sample and chart stay; the embedded cluster always does
 * @param seed of the waits between runs
 * @param csv where raw samples go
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
    static final int FEWEST_MEMBERS = 2;
    static final int MOST_MEMBERS = 16;
    static final int MOST_NODES = 16;
    static final int MOST_NEIGHBOURS = 32;

    Plan {
        faults = List.copyOf(faults);
        within("--members", members, FEWEST_MEMBERS, MOST_MEMBERS);
        within("--nodes", nodes, 1, MOST_NODES);
        within("--neighbours", neighbours, 0, MOST_NEIGHBOURS);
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

package dev.fusebox.load;

import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.measure.Bound;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code ./fusebox measure swarm}. */
@Command(
        name = "./fusebox measure swarm",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description = {
            "Runs two operators with a real API server and a swarm of agents' streams, and"
                    + " measures what the operator costs while nothing happens, how late a burn is on the"
                    + " API server, and how soon all agents are back after a change of the leader.",
            "Each agent has a connection of its own and is the agent's own client, without"
                    + " detection behind it. Everything listens on loopback, except that operators take"
                    + " agents, scrapes and probes on all addresses, as always. Nothing of the embedded"
                    + " cluster is used but its programs. Exit code 0: all bounds were met; 1: one was not."
        })
public final class Main implements Callable<Integer> {
    @Option(
            names = "--agents",
            paramLabel = "N",
            defaultValue = "1000",
            description = "agents in all; the operators get 384 MiB for each 5000 (1000)")
    private int agents;

    @Option(names = "--group-size", paramLabel = "N", defaultValue = "8", description = "members of each group (8)")
    private int groupSize;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "0",
            description = "nodes (one for 8 pods, but at least one for each member of a group)")
    private int nodes;

    @Option(names = "--tls", description = "agents connect with certificates")
    private boolean tls;

    @Option(
            names = "--namespaces",
            paramLabel = "N",
            defaultValue = "1",
            description = "over which groups are spread (1: the most work for the operator)")
    private int namespaces;

    @Option(
            names = "--steady-seconds",
            paramLabel = "S",
            defaultValue = "60",
            description = "how long the idle operator is measured; 0: not at all (60)")
    private int steadySeconds;

    @Option(
            names = "--settle-seconds",
            paramLabel = "S",
            defaultValue = "90",
            description = "from the last group's becoming intact to the measurement (90)")
    private int settleSeconds;

    @Option(
            names = "--strangers",
            paramLabel = "N",
            defaultValue = "0",
            description = "pods of others that the API server has as well (0)")
    private int unrelatedPods;

    @Option(
            names = "--stranger-changes",
            paramLabel = "N",
            defaultValue = "0",
            description = "changes per second of pods of others, while the idle operator is measured (0)")
    private int unrelatedChanges;

    @Option(
            names = "--lose-member",
            paramLabel = "N",
            defaultValue = "0",
            description = "lose one member and bring it back, N times (0)")
    private int memberLosses;

    @Option(
            names = "--lose-zone",
            paramLabel = "N",
            defaultValue = "0",
            description = "lose a third of the nodes at once and bring them back, N times (0)")
    private int zoneLosses;

    @Option(
            names = "--replace",
            paramLabel = "N",
            defaultValue = "0",
            description = "replace N pods of the first group, one after the other (0)")
    private int replaced;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "0",
            description = "let N labelled Jobs of two pods come and go, and compare the operators' memory (0)")
    private int jobs;

    @Option(names = "--burns", paramLabel = "N", defaultValue = "120", description = "fuses to burn; 0: none (120)")
    private int burns;

    @Option(
            names = "--no-takeover",
            description = "leave out the changes of the leader, one by SIGTERM and one by SIGKILL")
    private boolean noTakeover;

    @Option(
            names = "--large-job",
            description = "measure only this: a job of --agents pods and one of a tenth start, restart and are"
                    + " deleted, beside a group of 8 that restarts")
    private boolean largeJob;

    @Mixin
    private final Launch launch = new Launch();

    /** Runs the command. */
    public static void main(String[] arguments) {
        Launch.execute(new Main(), arguments);
    }

    @Override
    public Integer call() {
        List<Bound> bounds = largeJob
                ? launch.inFolder(new LargeJobRun(launch, agents, tls)::in)
                : launch.inFolder(new Run(plan(), launch::say)::in);
        bounds.forEach(bound -> System.out.println(bound.line()));
        return bounds.stream().allMatch(Bound::met) ? 0 : 1;
    }

    private Run.Plan plan() {
        if (agents < groupSize || agents % groupSize != 0) {
            throw new IllegalArgumentException(
                    "--agents must be a multiple of --group-size, and " + agents + " is none of " + groupSize);
        }
        if (replaced > groupSize) {
            throw new IllegalArgumentException("--replace must not exceed --group-size");
        }
        if (unrelatedChanges > 0 && unrelatedPods < 1) {
            throw new IllegalArgumentException("--stranger-changes needs --strangers");
        }
        if (memberLosses + zoneLosses > 0 && groupSize < 4) {
            throw new IllegalArgumentException("--lose-member and --lose-zone need a --group-size of at least 4");
        }
        Layout layout = nodes > 0
                ? new Layout(agents / groupSize, groupSize, namespaces, nodes)
                : new Layout(agents / groupSize, groupSize, namespaces);
        return new Run.Plan(
                layout,
                launch.root(),
                launch.operator(),
                Duration.ofSeconds(settleSeconds),
                Duration.ofSeconds(steadySeconds),
                unrelatedPods,
                unrelatedChanges,
                memberLosses,
                zoneLosses,
                replaced,
                jobs,
                burns,
                !noTakeover,
                tls,
                launch.seed());
    }
}

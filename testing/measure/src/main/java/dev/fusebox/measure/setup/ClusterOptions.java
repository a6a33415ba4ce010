package dev.fusebox.measure.setup;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.ClusterLock;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Progress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that all measurements on the cluster share. */
public final class ClusterOptions {
    private static final Pattern CPU = Pattern.compile("[1-9][0-9]{0,4}m?");

    @Option(names = "--members", paramLabel = "N", defaultValue = "6", description = "members of the group (6)")
    private int members;

    @Option(names = "--nodes", paramLabel = "N", defaultValue = "3", description = "nodes of the embedded cluster (3)")
    private int nodes;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            defaultValue = "",
            description = "keep what agents and applications said, in files")
    private String logs = "";

    @Option(names = "--root", paramLabel = "DIR", required = true, hidden = true)
    private String root = "";

    /**
     * Locks and starts the embedded cluster, and installs the chart.
     *
     * @param values the chart's values, each {@code key=value}
     */
    public ReservedCluster startCluster(String... values) {
        within("--members", members, 2, 16);
        within("--nodes", nodes, 1, 16);
        Progress progress = new Progress(System.nanoTime(), System.err);
        ClusterLock lock = ClusterLock.take();
        EmbeddedCluster cluster = new EmbeddedCluster(root());
        ClusterAccess access = ClusterAccess.prepared(root(), cluster, nodes, progress);
        NoisyNeighbours.load(root(), cluster);
        // Operators left by an earlier run have an old image under the same tag.
        access.stopOperators();
        progress.step("installing the chart");
        access.chart().install(values);
        return new ReservedCluster(lock, root(), access, progress);
    }

    /** The checkout. */
    public Path root() {
        return Path.of(root);
    }

    public int members() {
        return members;
    }

    public Optional<Path> logs() {
        return logs.isEmpty() ? Optional.empty() : Optional.of(Path.of(logs));
    }

    public static void cpu(String option, String value) {
        if (!CPU.matcher(value).matches()) {
            throw new CommandFailure(option + ": \"" + value + "\" is no CPU quantity such as 100m");
        }
    }
}

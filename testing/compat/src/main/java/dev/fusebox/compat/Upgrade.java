package dev.fusebox.compat;

import dev.fusebox.harness.audit.OperatorActions;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.ClusterLock;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.command.CommandLines;
import dev.fusebox.harness.command.Progress;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code testing/compat/upgrade}. */
@Command(
        name = "testing/compat/upgrade",
        customSynopsis = "testing/compat/upgrade [RELEASE]",
        sortOptions = false,
        description = "Installs the operator of an earlier release on the embedded cluster, gives it work,"
                + " and upgrades it with helm in the middle of that: a node is cordoned, and a group has"
                + " spent its budget. The exit code is 0 if the new one takes both over and does nothing twice."
                + " RELEASE is a name from testing/compat/releases.tsv, by default the last, or a commit.")
public final class Upgrade implements Callable<Integer> {
    private static final int NODES = 3;

    @Option(names = "--root", required = true, hidden = true)
    private String root = "";

    @Option(names = "--old", required = true, hidden = true)
    private String before = "";

    @Option(names = "--tag", required = true, hidden = true)
    private String tag = "";

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new Upgrade(), arguments));
    }

    @Override
    public Integer call() {
        Progress progress = new Progress(System.nanoTime(), System.err);
        EmbeddedCluster cluster = new EmbeddedCluster(Path.of(root));
        try (ClusterLock lock = ClusterLock.take();
                ClusterAccess access = ClusterAccess.prepared(Path.of(root), cluster, NODES, progress);
                OperatorActions actions = new OperatorActions(access.client(), cluster);
                EarlierRelease earlier = EarlierRelease.installed(access, Path.of(before), tag, cluster, progress)) {
            String node = earlier.begin();
            earlier.awaitWarmUp();
            earlier.spendBudget();
            earlier.loseNode(node);
            actions.next().forEach(action -> progress.step("the earlier release " + action.text()));
            UpgradeChecks checks = new UpgradeChecks(access, cluster, earlier, actions, System.out);
            progress.step("upgrading");
            // The changelog's step for an empty list.
            access.chart().install(EarlierRelease.RIGHTS, "nodeActions.namespaces={*}");
            return checks.check(node) ? 0 : 1;
        }
    }
}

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
        customSynopsis = "testing/compat/upgrade [RELEASE] [--rollback-only]",
        sortOptions = false,
        description = "Installs the operator of an earlier release on the embedded cluster, gives it work,"
                + " and upgrades it with helm in the middle of that: a node is cordoned, an action is"
                + " written down and not settled, and a group has spent its budget. The exit code is 0"
                + " if the new one takes all that over and does nothing twice, and a rollback burns no group."
                + " RELEASE is a name from"
                + " testing/compat/releases.tsv, by default the first, or a commit.")
public final class Upgrade implements Callable<Integer> {
    private static final int NODES = 3;

    @Option(names = "--rollback-only", description = "upgrade without faults or repairs, and check only the rollback")
    private boolean rollbackOnly;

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
            Rollback rollback = new Rollback(access, earlier, System.out);
            if (rollbackOnly) {
                upgrade(access, progress);
                return rollback.check() ? 0 : 1;
            }
            earlier.awaitWarmUp();
            earlier.spendBudget();
            earlier.loseNode(node);
            earlier.stopDuringAction(node);
            actions.next().forEach(action -> progress.step("the earlier release " + action.text()));
            UpgradeChecks checks = new UpgradeChecks(access, cluster, earlier, actions, System.out);
            upgrade(access, progress);
            return checks.check(node) && rollback.check() ? 0 : 1;
        }
    }

    private static void upgrade(ClusterAccess access, Progress progress) {
        progress.step("upgrading");
        access.chart().install("podActions.enabled=true", "nodeActions.enabled=true");
    }
}

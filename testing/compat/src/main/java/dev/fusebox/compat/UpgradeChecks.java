package dev.fusebox.compat;

import dev.fusebox.harness.audit.OperatorAction;
import dev.fusebox.harness.audit.OperatorActions;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import io.fabric8.kubernetes.api.model.Node;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Checks that the operator of this checkout takes over what the earlier release left. */
final class UpgradeChecks {
    /** A new leader's first minute, plus the wait for the kubelet and one check. */
    private static final Duration OBSERVATION = Duration.ofSeconds(110);

    private final ClusterAccess access;
    private final EmbeddedCluster cluster;
    private final EarlierRelease earlier;
    private final OperatorActions actions;
    private final PrintStream out;
    private final List<Long> epochs;
    private final List<String> done = new ArrayList<>();
    private int failed;

    /** Records the epochs, so call it before the upgrade. */
    UpgradeChecks(
            ClusterAccess access,
            EmbeddedCluster cluster,
            EarlierRelease earlier,
            OperatorActions actions,
            PrintStream out) {
        this.access = access;
        this.cluster = cluster;
        this.earlier = earlier;
        this.actions = actions;
        this.out = out;
        this.epochs = epochs();
    }

    private List<Long> epochs() {
        return Stream.of(earlier.holder(), earlier.spender())
                .map(group -> group.newest().epoch())
                .toList();
    }

    /** Returns whether all was taken over, and nothing done twice. */
    boolean check(String node) {
        eventually(
                "the group without budget waits for a person",
                () -> EarlierRelease.stalled(earlier.spender().newest()).equals("BudgetExhausted"));
        Pause.sleep(OBSERVATION);
        check(
                "the lost node is still cordoned",
                unschedulable(node) && !earlier.marker(node).isEmpty());
        check("no group burnt: epochs " + epochs + ", now " + epochs(), epochs.equals(epochs()));
        expect("nothing is done twice", List.of());

        cluster.heal();
        eventually("the node is released when it is back", () -> !unschedulable(node));
        eventually("its marker is gone", () -> earlier.marker(node).isEmpty());
        expect("that is done once", List.of("released node " + node));
        eventually(
                "all agents of the group that lost it are attached",
                () -> earlier.holder().newest().isIntact(EarlierRelease.HOLDERS));

        resume();
        eventually(
                "resumed by a person, the group is whole again",
                () -> earlier.spender().newest().isIntact(EarlierRelease.SPENDERS));
        Pause.sleep(OBSERVATION);
        seen();
        check(
                "one restart was enough: " + done,
                done.size() == 1 && done.getFirst().startsWith("restarted pod"));
        out.printf("upgrade: %d checks failed%n", failed);
        return failed == 0;
    }

    private void resume() {
        earlier.resource(earlier.spender()).edit(group -> {
            group.getMetadata().setAnnotations(Map.of("fusebox.dev/resume", "after the upgrade"));
            return group;
        });
    }

    private boolean unschedulable(String name) {
        Node node = access.client().nodes().withName(name).require();
        return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    }

    private void eventually(String what, BooleanSupplier condition) {
        try {
            EarlierRelease.await(what, condition);
            check(what, true);
        } catch (CommandFailure late) {
            check(what, false);
        }
    }

    /** Checks the actions since the last call. */
    private void expect(String what, List<String> wanted) {
        seen();
        check(what + ": " + done, done.equals(wanted));
        done.clear();
    }

    private void seen() {
        actions.next().stream().map(OperatorAction::text).forEach(done::add);
    }

    private void check(String what, boolean condition) {
        out.println((condition ? "passed " : "FAILED ") + what);
        failed += condition ? 0 : 1;
    }
}

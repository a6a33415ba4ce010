package dev.fusebox.measure.falsealarms;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.OperatorView;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Cuts off the node of the leading operator, with the members on it. */
@Command(
        name = "leader",
        sortOptions = false,
        description = "Cuts off the leading operator's node again and again, and measures when all agents"
                + " that can be reached are attached to the next leader. The exit code is 0 if 99 of 100"
                + " times that took it 15 s at the most, and each next epoch had all members that can be"
                + " reached.")
final class LeaderCommand implements Callable<Integer> {
    private static final Duration INTACT_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(100);

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(names = "--runs", paramLabel = "N", defaultValue = "10", description = "cuts (10)")
    private int runs;

    @Override
    public Integer call() {
        within("--runs", runs, 1, 1_000);
        List<LeaderCut> cuts = new ArrayList<>();
        try (ReservedCluster fixture = options.startCluster();
                SampleGroup group = new SampleGroup(fixture, SampleWorkload.Owner.DEPLOYMENT)) {
            group.start(options.members(), item -> {});
            for (int run = 1; run <= runs; run++) {
                try (OperatorView operators = new OperatorView(fixture.client())) {
                    cuts.add(cut(fixture, group, operators, run));
                }
            }
        } finally {
            System.out.print(LeaderCut.table(cuts));
        }
        return LeaderCut.meetsBounds(cuts) ? 0 : 1;
    }

    private LeaderCut cut(ReservedCluster fixture, SampleGroup group, OperatorView operators, int run) {
        EmbeddedCluster cluster = new EmbeddedCluster(fixture.root());
        int members = options.members();
        await("whole, with another operator on another node", () -> {
            String leader = fixture.access().operatorNode();
            return !leader.isEmpty()
                    && group.watch().newest().filter(s -> s.isIntact(members)).isPresent()
                    && operators.without("").stream().anyMatch(o -> o.leads() && o.agents() == members)
                    && !operators.without(leader).isEmpty();
        });
        String node = fixture.access().operatorNode();
        int reachable = (int) group.pods().stream()
                .map(MemberPod::node)
                .filter(other -> !other.equals(node))
                .count();
        long epoch = group.epoch();
        try {
            long fromNanos = cluster.cut(new Target.Node(node)).atNanos();
            await(
                    "led by another operator",
                    () -> operators.without(node).stream().anyMatch(OperatorView.Replica::leads));
            long ledMillis = millisSince(fromNanos);
            await(
                    "attached to it: " + reachable + " agents",
                    () -> operators.without(node).stream().anyMatch(o -> o.leads() && o.agents() >= reachable));
            long attachedMillis = millisSince(fromNanos);
            GroupState next = group.watch()
                    .first(state -> state.epoch() > epoch && state.fuse().equals(GroupState.INTACT), INTACT_TIMEOUT)
                    .orElseThrow(() -> new CommandFailure("no epoch was intact after " + epoch));
            LeaderCut cut = new LeaderCut(
                    ledMillis,
                    attachedMillis,
                    (next.arrivedNanos() - fromNanos) / 1_000_000,
                    reachable,
                    next.healthy());
            System.out.println("cut " + run + " of " + runs + ", " + node + ": " + cut.text());
            return cut;
        } finally {
            cluster.heal();
        }
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    private static void await(String what, BooleanSupplier condition) {
        Poll.until(what, INTACT_TIMEOUT, POLL, condition);
    }
}

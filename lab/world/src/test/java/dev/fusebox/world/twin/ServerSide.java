package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.ServerReplica;
import dev.fusebox.world.cluster.ServerSpec;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.SimServer;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** One side of a server's seed: the plot with or without Fusebox. */
final class ServerSide implements AutoCloseable {
    /** A side ends when all replicas have served for this long after the last fault. */
    private static final int SETTLE_SECONDS = 40;

    /** Otherwise it ends this long after the last fault, a step's timeout and a load. */
    private static final int RECOVERY_SECONDS = 150;

    private static final int SPARE_NODES = 1;
    private static final int MAX_PODS = 128;

    final World world;
    final SimServer server;
    private final ServerPlot plot;

    /** Each says which pods cannot reach the operator. */
    private final List<Predicate<SimPod>> operatorBlocks = new ArrayList<>();

    /** Each says which pods' agents cannot reach the other agents. */
    private final List<Predicate<SimPod>> portBlocks = new ArrayList<>();

    ServerSide(ServerPlot plot, ServerSpec spec) {
        this.plot = plot;
        world = new World(plot.seed(), ServerSpec.REPLICAS * spec.size() + SPARE_NODES, UnattendedJob.GRANTS, MAX_PODS);
        world.operators.busy = true;
        server = new SimServer(world, spec);
        server.replicas.forEach(replica -> replica.workload.onScheduled.add(this::applyBlocks));
    }

    /** Lets the server start, and plays the faults. */
    void run() {
        assertThat(world.runUntil(() -> server.wholeSeconds() > 5, 60))
                .as(world::timeline)
                .isTrue();
        server.beginToCount();
        plot.events().forEach(event -> world.after(event.at(), () -> inject(event)));
        double settledAt = world.now() + plot.calmAt() + SETTLE_SECONDS;
        new IdleTime(world, server::rests)
                .runUntil(
                        () -> world.now() >= settledAt && server.wholeSeconds() >= SETTLE_SECONDS,
                        plot.calmAt()
                                + plot.spec().stepTimeoutSeconds()
                                + plot.spec().loadSeconds()
                                + RECOVERY_SECONDS,
                        skipped -> {});
    }

    /** A fault misses a pod that does not exist. */
    private void inject(ServerPlot.Event event) {
        for (ServerReplica replica : server.replicas) {
            IntStream.range(0, plot.spec().size())
                    .filter(index -> event.hits(server.replicas.indexOf(replica), index))
                    .mapToObj(replica.workload::scheduled)
                    .flatMap(pod -> pod.stream())
                    .forEach(pod -> event.fault().inject(this, replica, pod, event.seconds()));
        }
    }

    /** Keeps the node's pods, also later ones, from the operator. */
    void blockOperator(SimNode node, int seconds) {
        block(operatorBlocks, pod -> pod.node == node, seconds);
    }

    void blockOperator(SimPod pod, int seconds) {
        block(operatorBlocks, other -> other == pod, seconds);
    }

    /** Keeps the agent of the pod, and those of its successors, from the other agents. */
    void blockAgentPort(SimPod pod, int seconds) {
        block(portBlocks, other -> other.group == pod.group && other.index() == pod.index(), seconds);
    }

    private void block(List<Predicate<SimPod>> blocks, Predicate<SimPod> which, int seconds) {
        blocks.add(which);
        applyBlocks();
        world.after(seconds, () -> {
            blocks.remove(which);
            applyBlocks();
        });
    }

    private void applyBlocks() {
        world.nodes.forEach(node -> node.pods().forEach(this::applyBlocks));
    }

    private void applyBlocks(SimPod pod) {
        pod.operatorBlocked = operatorBlocks.stream().anyMatch(which -> which.test(pod));
        pod.setAgentPortBlocked(portBlocks.stream().anyMatch(which -> which.test(pod)));
    }

    @Override
    public void close() {
        world.close();
    }
}

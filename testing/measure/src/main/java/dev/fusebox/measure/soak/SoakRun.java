package dev.fusebox.measure.soak;

import dev.fusebox.harness.audit.ActionChecker;
import dev.fusebox.harness.audit.OperatorAction;
import dev.fusebox.harness.audit.OperatorActions;
import dev.fusebox.harness.audit.Violation;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Runs two groups on a cluster through a series of everyday events, with repairs enabled. */
public final class SoakRun implements AutoCloseable {
    /** The operator does nothing in its first minute. */
    private static final Duration FIRST_LOSS = Duration.ofSeconds(100);

    private static final Duration BETWEEN_LOSSES = Duration.ofSeconds(360);

    private static final Duration KUBECTL = Duration.ofSeconds(30);
    /** How late an action for the last event may come: the wait for the kubelet, plus one check. */
    private static final Duration LATE_ACTIONS = Duration.ofSeconds(40);
    /** Time for cordons to be removed. Each repeated loss extends how long a node must be healthy first. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(5);

    private final ClusterAccess access;
    private final EmbeddedCluster cluster;
    private final Diagnostics diagnostics;
    private final PrintStream out;
    private final long startedNanos = System.nanoTime();
    private final EventLog eventLog = new EventLog();
    private final ActionChecker checker = new ActionChecker();
    private final SoakTable table = new SoakTable();
    private final List<Violation> violations = new ArrayList<>();
    private final OperatorActions operator;
    private final Cleanup cleanup;
    private final SoakGroup trainer;
    private final SoakGroup store;

    /**
     * Starts the groups.
     *
     * @param access a cluster with the chart installed and repairs enabled
     * @param members the size of the larger group
     */
    public SoakRun(
            ClusterAccess access, EmbeddedCluster cluster, int members, Diagnostics diagnostics, PrintStream out) {
        this.access = access;
        this.cluster = cluster;
        this.diagnostics = diagnostics;
        this.out = out;
        this.operator = new OperatorActions(access.client(), cluster);
        this.cleanup = new Cleanup(this::leave);
        this.trainer = new SoakGroup(access, eventLog, "life-trainer", SampleWorkload.Owner.DEPLOYMENT, members);
        this.store = new SoakGroup(access, eventLog, "life-store", SampleWorkload.Owner.STATEFUL_SET, 3);
    }

    /**
     * Runs events for the given duration, and finishes the event in progress.
     *
     * @return whether no fault was found
     */
    public boolean run(Duration duration) {
        try {
            runDisruptions(duration);
            runOne(new Disruption("afterwards", this::afterwards));
        } catch (CommandFailure | KubernetesClientException failure) {
            // The groups failed to start, initially or after a fault.
            violations.add(new Violation("life", "cannot go on: " + failure.getMessage()));
            diagnostics.keep("end");
        }
        out.print(table.text());
        violations.forEach(violation -> out.println("fault: " + violation.disruption() + ": " + violation.text()));
        eventLog.burns().forEach(burn -> out.println("burnt: " + burn));
        out.printf(
                Locale.ROOT,
                "life: %d faults; planned changes burnt a group %d times%n",
                violations.size(),
                eventLog.burns().size());
        return violations.isEmpty();
    }

    private void runDisruptions(Duration duration) {
        trainer.awaitIntact(1);
        store.awaitIntact(1);
        NodeDisruptions nodes = new NodeDisruptions(access, cluster, eventLog, trainer, store);
        Deque<Disruption> losses = new ArrayDeque<>(nodes.losses());
        Deque<Disruption> others =
                new ArrayDeque<>(new PodDisruptions(access, cluster, eventLog, trainer, store).all());
        others.add(nodes.drain());
        others.addAll(new ApplicationDisruptions(access, eventLog).all());
        long beganNanos = System.nanoTime();
        long nextLossNanos = beganNanos + FIRST_LOSS.toNanos();
        while (System.nanoTime() - beganNanos < duration.toNanos()) {
            boolean loss = System.nanoTime() - nextLossNanos >= 0;
            Deque<Disruption> from = loss ? losses : others;
            Disruption next = from.removeFirst();
            from.addLast(next);
            if (loss) {
                nextLossNanos = System.nanoTime() + BETWEEN_LOSSES.toNanos();
            }
            if (!runOne(next)) {
                reset();
            }
        }
    }

    /** Runs one event and returns whether the groups recovered. */
    private boolean runOne(Disruption disruption) {
        int before = violations.size();
        long fromNanos = System.nanoTime();
        boolean recovered = true;
        String result;
        try {
            result = disruption.scenario().get();
        } catch (CommandFailure | KubernetesClientException failure) {
            recovered = false;
            result = "not well again";
            violations.add(new Violation(disruption.name(), String.valueOf(failure.getMessage())));
        }
        List<OperatorAction> actions = operator.next();
        violations.addAll(checker.check(actions, eventLog.history(), disruption.name()));
        out.printf(
                Locale.ROOT, "[%6.1f s] %s: %s%n", (System.nanoTime() - startedNanos) / 1e9, disruption.name(), result);
        actions.forEach(action -> out.println("             the operator " + action.text()));
        List<Violation> fresh = violations.subList(before, violations.size());
        fresh.forEach(violation -> out.println("             FAULT: " + violation.text()));
        table.add(disruption.name(), (System.nanoTime() - fromNanos) / 1_000_000, actions.size(), fresh.size());
        if (!fresh.isEmpty()) {
            diagnostics.keep("fault-" + violations.size());
        }
        return recovered;
    }

    /** Waits for late actions, deletes the groups, and checks that the operator leaves nothing behind. */
    private String afterwards() {
        Pause.sleep(LATE_ACTIONS);
        trainer.close();
        store.close();
        List<String> left = new Leftovers(access.client()).after(CLEANUP_TIMEOUT);
        left.forEach(thing -> violations.add(new Violation("afterwards", "left behind: " + thing)));
        return left.isEmpty() ? "nothing is left behind" : left.size() + " things are left behind";
    }

    /** Resets the nodes and the groups, so that one fault does not hide later ones. */
    private void reset() {
        restoreNodes();
        trainer.renew();
        store.renew();
        trainer.awaitIntact(1);
        store.awaitIntact(1);
    }

    private void restoreNodes() {
        cluster.heal();
        access.client().nodes().list().getItems().forEach(node -> {
            String name = node.getMetadata().getName();
            eventLog.nodeBack(name);
            eventLog.nodeUncordoned(name);
            access.kubectl("uncordon", name).end(KUBECTL);
        });
    }

    private void leave() {
        restoreNodes();
        Stream.of("life-trainer", "life-store", "life-job", ApplicationDisruptions.NAMESPACE)
                .forEach(name -> access.client().namespaces().withName(name).delete());
    }

    @Override
    public void close() {
        operator.close();
        cleanup.close();
    }
}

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
    private static final Duration TIDYING = Duration.ofMinutes(5);

    private final ClusterAccess site;
    private final EmbeddedCluster cluster;
    private final Diagnostics evidence;
    private final PrintStream out;
    private final long startedNanos = System.nanoTime();
    private final EventLog diary = new EventLog();
    private final ActionChecker judge = new ActionChecker();
    private final SoakTable table = new SoakTable();
    private final List<Violation> faults = new ArrayList<>();
    private final OperatorActions operator;
    private final Cleanup cleanup;
    private final SoakGroup trainer;
    private final SoakGroup store;

    /**
     * Starts the groups.
     *
     * @param site a cluster with the chart installed and repairs enabled
     * @param members the size of the larger group
     */
    public SoakRun(ClusterAccess site, EmbeddedCluster cluster, int members, Diagnostics evidence, PrintStream out) {
        this.site = site;
        this.cluster = cluster;
        this.evidence = evidence;
        this.out = out;
        this.operator = new OperatorActions(site.client(), cluster);
        this.cleanup = new Cleanup(this::leave);
        this.trainer = new SoakGroup(site, diary, "life-trainer", SampleWorkload.Owner.DEPLOYMENT, members);
        this.store = new SoakGroup(site, diary, "life-store", SampleWorkload.Owner.STATEFUL_SET, 3);
    }

    /**
     * Runs events for the given duration, and finishes the event in progress.
     *
     * @return whether no fault was found
     */
    public boolean live(Duration duration) {
        try {
            goOn(duration);
            let(new Disruption("afterwards", this::afterwards));
        } catch (CommandFailure | KubernetesClientException trouble) {
            // The groups failed to start, initially or after a fault.
            faults.add(new Violation("life", "cannot go on: " + trouble.getMessage()));
            evidence.keep("end");
        }
        out.print(table.text());
        faults.forEach(fault -> out.println("fault: " + fault.happening() + ": " + fault.text()));
        diary.burns().forEach(burn -> out.println("burnt: " + burn));
        out.printf(
                Locale.ROOT,
                "life: %d faults; planned changes burnt a group %d times%n",
                faults.size(),
                diary.burns().size());
        return faults.isEmpty();
    }

    private void goOn(Duration duration) {
        trainer.awaitWhole(1);
        store.awaitWhole(1);
        NodeDisruptions nodes = new NodeDisruptions(site, cluster, diary, trainer, store);
        Deque<Disruption> losses = new ArrayDeque<>(nodes.losses());
        Deque<Disruption> others = new ArrayDeque<>(new PodDisruptions(site, cluster, diary, trainer, store).all());
        others.add(nodes.drain());
        others.addAll(new ApplicationDisruptions(site, diary).all());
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
            if (!let(next)) {
                beginAnew();
            }
        }
    }

    /** Runs one event and returns whether the groups recovered. */
    private boolean let(Disruption happening) {
        int before = faults.size();
        long fromNanos = System.nanoTime();
        boolean well = true;
        String came;
        try {
            came = happening.course().get();
        } catch (CommandFailure | KubernetesClientException trouble) {
            well = false;
            came = "not well again";
            faults.add(new Violation(happening.name(), String.valueOf(trouble.getMessage())));
        }
        List<OperatorAction> deeds = operator.next();
        faults.addAll(judge.judge(deeds, diary.history(), happening.name()));
        out.printf(Locale.ROOT, "[%6.1f s] %s: %s%n", (System.nanoTime() - startedNanos) / 1e9, happening.name(), came);
        deeds.forEach(deed -> out.println("             the operator " + deed.text()));
        List<Violation> fresh = faults.subList(before, faults.size());
        fresh.forEach(fault -> out.println("             FAULT: " + fault.text()));
        table.add(happening.name(), (System.nanoTime() - fromNanos) / 1_000_000, deeds.size(), fresh.size());
        if (!fresh.isEmpty()) {
            evidence.keep("fault-" + faults.size());
        }
        return well;
    }

    /** Waits for late actions, deletes the groups, and checks that the operator leaves nothing behind. */
    private String afterwards() {
        Pause.sleep(LATE_ACTIONS);
        trainer.close();
        store.close();
        List<String> left = new Leftovers(site.client()).after(TIDYING);
        left.forEach(thing -> faults.add(new Violation("afterwards", "left behind: " + thing)));
        return left.isEmpty() ? "nothing is left behind" : left.size() + " things are left behind";
    }

    /** Resets the nodes and the groups, so that one fault does not hide later ones. */
    private void beginAnew() {
        powerAndPeople();
        trainer.renew();
        store.renew();
        trainer.awaitWhole(1);
        store.awaitWhole(1);
    }

    private void powerAndPeople() {
        cluster.heal();
        site.client().nodes().list().getItems().forEach(node -> {
            String name = node.getMetadata().getName();
            diary.nodeBack(name);
            diary.nodeGiven(name);
            site.kubectl("uncordon", name).end(KUBECTL);
        });
    }

    private void leave() {
        powerAndPeople();
        Stream.of("life-trainer", "life-store", "life-job", ApplicationDisruptions.NAMESPACE)
                .forEach(name -> site.client().namespaces().withName(name).delete());
    }

    @Override
    public void close() {
        operator.close();
        cleanup.close();
    }
}

package dev.fusebox.e2e.life;

import dev.fusebox.e2e.cluster.EmbeddedCluster;
import dev.fusebox.e2e.cluster.SampleWorkload;
import dev.fusebox.e2e.cluster.Site;
import dev.fusebox.e2e.command.Cleanup;
import dev.fusebox.e2e.command.CommandFailure;
import dev.fusebox.e2e.command.Pause;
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
public final class Life implements AutoCloseable {
    /** The operator does nothing in its first minute. */
    private static final Duration FIRST_LOSS = Duration.ofSeconds(100);

    private static final Duration BETWEEN_LOSSES = Duration.ofSeconds(360);

    private static final Duration KUBECTL = Duration.ofSeconds(30);
    /** How late an action for the last event may come: the wait for the kubelet, plus one check. */
    private static final Duration LATE_ACTIONS = Duration.ofSeconds(40);
    /** Time for cordons to be removed. Each repeated loss extends how long a node must be healthy first. */
    private static final Duration TIDYING = Duration.ofMinutes(5);

    private final Site site;
    private final EmbeddedCluster cluster;
    private final Evidence evidence;
    private final PrintStream out;
    private final long startedNanos = System.nanoTime();
    private final Diary diary = new Diary();
    private final Judge judge = new Judge();
    private final LifeTable table = new LifeTable();
    private final List<Fault> faults = new ArrayList<>();
    private final OperatorActions operator;
    private final Cleanup cleanup;
    private final LivingGroup trainer;
    private final LivingGroup store;

    /**
     * Starts the groups.
     *
     * @param site a cluster with the chart installed and repairs enabled
     * @param members the size of the larger group
     */
    public Life(Site site, EmbeddedCluster cluster, int members, Evidence evidence, PrintStream out) {
        this.site = site;
        this.cluster = cluster;
        this.evidence = evidence;
        this.out = out;
        this.operator = new OperatorActions(site.client(), cluster);
        this.cleanup = new Cleanup(this::leave);
        this.trainer = new LivingGroup(site, diary, "life-trainer", SampleWorkload.Owner.DEPLOYMENT, members);
        this.store = new LivingGroup(site, diary, "life-store", SampleWorkload.Owner.STATEFUL_SET, 3);
    }

    /**
     * Runs events for the given duration, and finishes the event in progress.
     *
     * @return whether no fault was found
     */
    public boolean live(Duration duration) {
        try {
            goOn(duration);
            let(new Happening("afterwards", this::afterwards));
        } catch (CommandFailure | KubernetesClientException trouble) {
            // The groups failed to start, initially or after a fault.
            faults.add(new Fault("life", "cannot go on: " + trouble.getMessage()));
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
        NodeLife nodes = new NodeLife(site, cluster, diary, trainer, store);
        Deque<Happening> losses = new ArrayDeque<>(nodes.losses());
        Deque<Happening> others = new ArrayDeque<>(new PodLife(site, cluster, diary, trainer, store).all());
        others.add(nodes.drain());
        others.addAll(new ApplicationLife(site, diary).all());
        long beganNanos = System.nanoTime();
        long nextLossNanos = beganNanos + FIRST_LOSS.toNanos();
        while (System.nanoTime() - beganNanos < duration.toNanos()) {
            boolean loss = System.nanoTime() - nextLossNanos >= 0;
            Deque<Happening> from = loss ? losses : others;
            Happening next = from.removeFirst();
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
    private boolean let(Happening happening) {
        int before = faults.size();
        long fromNanos = System.nanoTime();
        boolean well = true;
        String came;
        try {
            came = happening.course().get();
        } catch (CommandFailure | KubernetesClientException trouble) {
            well = false;
            came = "not well again";
            faults.add(new Fault(happening.name(), String.valueOf(trouble.getMessage())));
        }
        List<OperatorAction> deeds = operator.next();
        faults.addAll(judge.judge(deeds, diary.history(), happening.name()));
        out.printf(Locale.ROOT, "[%6.1f s] %s: %s%n", (System.nanoTime() - startedNanos) / 1e9, happening.name(), came);
        deeds.forEach(deed -> out.println("             the operator " + deed.text()));
        List<Fault> fresh = faults.subList(before, faults.size());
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
        left.forEach(thing -> faults.add(new Fault("afterwards", "left behind: " + thing)));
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
        Stream.of("life-trainer", "life-store", "life-job", ApplicationLife.NAMESPACE)
                .forEach(name -> site.client().namespaces().withName(name).delete());
    }

    @Override
    public void close() {
        operator.close();
        cleanup.close();
    }
}

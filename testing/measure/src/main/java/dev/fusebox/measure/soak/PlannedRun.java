package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Runs two groups through a rolling update or a drain every minute, beside busy neighbours. Every burn is false. */
final class PlannedRun implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** Time for a burn to reach the status. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    /** Extra lifetime of the neighbours, for the last change. They then end even if this command was killed. */
    private static final Duration SPARE = Duration.ofMinutes(10);

    private static final Duration KUBECTL = Duration.ofMinutes(4);

    private final ClusterAccess access;
    private final Diagnostics diagnostics;
    private final PrintStream out;
    private final Cleanup cleanup;
    private final SoakGroup trainer;
    private final SoakGroup store;
    private final List<String> burns = new ArrayList<>();
    private int changes;
    private int takenForFailure;

    /** Starts the groups; the larger has that many members. */
    PlannedRun(ClusterAccess access, int members, Diagnostics diagnostics, PrintStream out) {
        this.access = access;
        this.diagnostics = diagnostics;
        this.out = out;
        this.cleanup = new Cleanup(this::leave);
        EventLog unread = new EventLog();
        this.trainer = new SoakGroup(access, unread, "life-trainer", SampleWorkload.Owner.DEPLOYMENT, members);
        this.store = new SoakGroup(access, unread, "life-store", SampleWorkload.Owner.STATEFUL_SET, 3);
    }

    /** Runs changes for that long, and finishes the one in progress. Returns whether all ended without a burn. */
    boolean run(Duration duration, int neighbours) {
        boolean finished = false;
        try {
            trainer.awaitIntact(1);
            store.awaitIntact(1);
            NoisyNeighbours busy = NoisyNeighbours.start(access.client(), neighbours, duration.plus(SPARE));
            try (busy) {
                runChanges(duration);
            }
            finished = true;
        } catch (CommandFailure | KubernetesClientException failure) {
            out.println("cannot go on: " + failure.getMessage());
            diagnostics.keep("end");
        }
        reportBurns();
        out.printf(
                Locale.ROOT,
                "life: %d planned changes beside %d neighbours; %d taken for a failure; %d false burns in all%n",
                changes,
                neighbours,
                takenForFailure,
                burns.size());
        return finished && burns.isEmpty();
    }

    private void runChanges(Duration duration) {
        List<Disruption> kinds = List.of(
                new Disruption("rolling update of a Deployment", () -> PodDisruptions.roll(trainer, "deployment")),
                new Disruption("node drained", this::drain),
                new Disruption("rolling update of a StatefulSet", () -> PodDisruptions.roll(store, "statefulset")),
                new Disruption("node drained", this::drain));
        long beganNanos = System.nanoTime();
        while (System.nanoTime() - beganNanos < duration.toNanos()) {
            long fromNanos = System.nanoTime();
            reportBurns();
            Disruption change = kinds.get(changes++ % kinds.size());
            try {
                String result = change.scenario().get();
                out.printf(
                        Locale.ROOT, "[%6.1f s] %s: %s%n", PodDisruptions.seconds(beganNanos), change.name(), result);
                Pause.sleep(SETTLING);
            } finally {
                takenForFailure += reportBurns() ? 1 : 0;
            }
            Pause.until(fromNanos + PERIOD.toNanos());
        }
    }

    /** Drains the node of the larger group's first pod. The neighbours belong to a Job, and stay. */
    private String drain() {
        String node = trainer.pods().getFirst().node();
        long fromNanos = System.nanoTime();
        GroupState after = trainer.change(() -> store.change(() -> access.kubectl(
                        "drain",
                        node,
                        "--ignore-daemonsets",
                        "--delete-emptydir-data",
                        "--pod-selector=!batch.kubernetes.io/job-name",
                        "--timeout=200s")
                .run(KUBECTL)));
        access.kubectl("uncordon", node).run(KUBECTL);
        return node + ", " + PodDisruptions.intact(after, fromNanos);
    }

    /** Prints the burns that are new, and returns whether there was one. */
    private boolean reportBurns() {
        List<String> fresh = Stream.of(trainer, store)
                .flatMap(group -> group.burns().stream())
                .filter(burn -> !burns.contains(burn))
                .toList();
        burns.addAll(fresh);
        fresh.forEach(burn -> out.println("             BURNT: " + burn));
        if (!fresh.isEmpty()) {
            diagnostics.keep("burn-" + burns.size());
        }
        return !fresh.isEmpty();
    }

    private void leave() {
        access.client()
                .nodes()
                .list()
                .getItems()
                .forEach(node ->
                        access.kubectl("uncordon", node.getMetadata().getName()).end(KUBECTL));
        Stream.of("life-trainer", "life-store")
                .forEach(name -> access.client().namespaces().withName(name).delete());
    }

    @Override
    public void close() {
        cleanup.close();
        trainer.close();
        store.close();
    }
}

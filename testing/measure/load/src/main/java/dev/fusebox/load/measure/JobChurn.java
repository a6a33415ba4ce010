package dev.fusebox.load.measure;

import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.cluster.LabelledJob;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.LiveHeap;
import dev.fusebox.load.cluster.OperatorReplica;
import dev.fusebox.load.cluster.Population;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Lets labelled Jobs come, become intact and go, and compares the operators' memory before and after. It plays the Job
 * controller and the garbage collector.
 */
public record JobChurn(KubernetesClient client, Population population, Swarm swarm, StatusWatch watch, Layout layout) {
    private static final int WAVE = 100;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STEP_LIMIT = Duration.ofSeconds(120);
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final double MOST_KIBIBYTES = 1024;

    private record Memory(LiveHeap heap, long totalBytes) {
        static Memory of(OperatorReplica replica) {
            return new Memory(replica.liveHeap(), replica.memoryBytes());
        }

        String text() {
            return "live heap " + heap.bytes() / 1024 + " KiB, in all " + totalBytes / (1024 * 1024) + " MiB";
        }
    }

    /** Runs that many Jobs, after one wave in which the operators load their classes and size their tables. */
    public List<Bound> measure(int jobs, List<OperatorReplica> replicas, Lines lines) {
        replicas.forEach(replica -> lines.say(
                replica.name() + " before any Job: " + Memory.of(replica).text()));
        wave(layout.groups(), WAVE);
        Pause.sleep(SETTLE);
        List<Memory> before = replicas.stream().map(Memory::of).toList();
        for (int done = 0; done < jobs; done += WAVE) {
            lines.say(done + " of " + jobs + " Jobs have come and gone");
            wave(layout.groups() + WAVE + done, Math.min(WAVE, jobs - done));
        }
        Pause.sleep(SETTLE);
        List<Bound> bounds = new ArrayList<>();
        for (int i = 0; i < replicas.size(); i++) {
            bounds.add(growth(replicas.get(i), before.get(i), lines));
        }
        bounds.add(new Bound("after the Jobs: groups left over", watch.groups() - layout.groups(), 0, ""));
        return bounds;
    }

    private static Bound growth(OperatorReplica replica, Memory before, Lines lines) {
        Memory after = Memory.of(replica);
        lines.say(replica.name() + " after the first wave: " + before.text() + "; at the end: " + after.text());
        lines.say("grown most: " + after.heap().growthSince(before.heap()));
        return new Bound(
                "after the Jobs: growth of the live heap, " + (replica.leads() ? "leader" : "follower"),
                (after.heap().bytes() - before.heap().bytes()) / 1024.0,
                MOST_KIBIBYTES,
                "KiB");
    }

    private void wave(int first, int count) {
        List<LabelledJob> jobs = Population.inParallel(IntStream.range(first, first + count)
                .<Callable<LabelledJob>>mapToObj(
                        number -> () -> LabelledJob.make(client, population, layout.namespace(number), number))
                .toList());
        jobs.forEach(job -> swarm.add(key(groupOf(job)), job.pods(), 0));
        for (LabelledJob job : jobs) {
            String key = key(groupOf(job));
            Poll.until("intact: " + key, STEP_LIMIT, POLL, () -> watch.intact(key, LabelledJob.PODS));
        }
        forEach(jobs, this::remove);
        forEach(jobs, this::collectGroup);
    }

    private static void forEach(List<LabelledJob> jobs, Consumer<LabelledJob> step) {
        Population.inParallel(jobs.stream()
                .map(job -> Executors.callable(() -> step.accept(job)))
                .toList());
    }

    private void remove(LabelledJob job) {
        GenericKubernetesResource group = groupOf(job);
        client.resource(job.job())
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        job.pods().forEach(swarm.group(key(group))::leave);
        job.pods().forEach(population::remove);
    }

    private void collectGroup(LabelledJob job) {
        GenericKubernetesResource group = groupOf(job);
        Poll.until(
                "owned by its Job: " + key(group),
                STEP_LIMIT,
                POLL,
                () -> groupOf(job).hasOwnerReferenceFor(job.uid()));
        client.genericKubernetesResources(GroupWatch.FAILURE_GROUPS)
                .inNamespace(group.getMetadata().getNamespace())
                .withName(group.getMetadata().getName())
                .delete();
    }

    private GenericKubernetesResource groupOf(LabelledJob job) {
        String what = "created: one group for the Job " + job.name();
        Poll.until(what, STEP_LIMIT, POLL, () -> watch.createdFor(job.name()).size() == 1);
        return watch.createdFor(job.name()).getFirst();
    }

    private static String key(GenericKubernetesResource group) {
        return group.getMetadata().getNamespace() + "/" + group.getMetadata().getName();
    }
}

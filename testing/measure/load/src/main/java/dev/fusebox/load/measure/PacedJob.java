package dev.fusebox.load.measure;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.agents.SwarmGroup;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.Population;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A group that needs all its pods, which come and go at the pace of a Job controller. */
public final class PacedJob {
    /** The controller manager makes 20 requests per second by default. */
    static final Duration CONTROLLER_GAP = Duration.ofMillis(50);

    private static final Duration AGENT_STARTS = Duration.ofSeconds(2);
    private static final Duration AGENT_ENDS = Duration.ofSeconds(2);
    private static final Duration POD_ENDS = Duration.ofSeconds(1);

    /** Longer than the operator puts off the work for a pod. */
    private static final Duration AFTER_LAST_POD = Duration.ofMillis(2_500);

    private static final Duration LIMIT = Duration.ofSeconds(180);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Population population;
    private final Swarm swarm;
    private final StatusWatch watch;
    private final String key;
    private final int number;
    private final int size;
    private final Map<Integer, Member> members = new ConcurrentHashMap<>();

    /** Describes the group with that number, of which nothing exists yet. */
    public PacedJob(Population population, Swarm swarm, StatusWatch watch, Layout layout, int number, int size) {
        this.population = population;
        this.swarm = swarm;
        this.watch = watch;
        this.key = layout.key(number);
        this.number = number;
        this.size = size;
    }

    /** Creates the group and its pods, and waits until the status shows it intact. */
    void start(Duration gap) {
        population.group(number, Map.of("minMembers", size));
        forEachPod(gap, pod -> {
            Member member = population.pod(number, pod);
            members.put(pod, member);
            Pause.sleep(AGENT_STARTS);
            synchronized (swarm) {
                swarm.add(key, List.of(member), 0);
            }
        });
        Poll.until("intact: " + key, LIMIT, POLL, () -> watch.intact(key, size));
    }

    /** Burns the fuse, and returns the time from the verdict until the members are intact again. */
    Duration restart() {
        SwarmGroup group = swarm.group(key);
        long before = group.intactEpoch();
        AtomicLong verdictNanos = new AtomicLong();
        swarm.burn(key, (int) (before % size), (epoch, nanos) -> verdictNanos.set(nanos));
        Poll.until("restarted: " + key, LIMIT, POLL, () -> group.intactEpoch() > before);
        Duration took = Duration.ofNanos(group.intactAtNanos() - verdictNanos.get());
        Poll.until("intact again: " + key, LIMIT, POLL, () -> watch.epoch(key) > before && watch.intact(key, size));
        return took;
    }

    /** Burns the fuse and deletes all pods, as a JobSet does after a failure. */
    void burnAndDelete() {
        int before = watch.burnt(key).size();
        // Without this pod, no next epoch begins.
        population.terminate(Objects.requireNonNull(members.get(0)));
        swarm.burn(key, size - 1, (epoch, nanos) -> {});
        Poll.until("burnt: " + key, LIMIT, POLL, () -> watch.burnt(key).size() > before);
        delete();
    }

    /** Deletes all pods, and then the group. */
    void delete() {
        forEachPod(CONTROLLER_GAP, pod -> {
            Member member = Objects.requireNonNull(members.get(pod));
            population.terminate(member);
            Pause.sleep(AGENT_ENDS);
            swarm.group(key).end(member);
            Pause.sleep(POD_ENDS);
            population.remove(member);
        });
        Pause.sleep(AFTER_LAST_POD);
        population.removeGroup(number);
    }

    long receivedBytes() {
        return swarm.receivedBytes();
    }

    /** Runs the step for each pod on a thread of its own, so that a slow request does not change the pace. */
    private void forEachPod(Duration gap, IntConsumer step) {
        long begun = System.nanoTime();
        await(CompletableFuture.allOf(IntStream.range(0, size)
                .mapToObj(pod -> {
                    Pause.until(begun + pod * gap.toNanos());
                    return CompletableFuture.runAsync(() -> step.accept(pod), Thread::startVirtualThread);
                })
                .toArray(CompletableFuture<?>[]::new)));
    }

    /** Waits for the work, and passes on its failure. */
    static <T> T await(CompletableFuture<T> work) {
        try {
            return work.get();
        } catch (ExecutionException failure) {
            throw new CommandFailure("a step of the job failed: " + failure.getMessage(), failure);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", stop);
        }
    }
}

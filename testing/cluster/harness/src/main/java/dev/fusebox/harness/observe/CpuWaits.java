package dev.fusebox.harness.observe;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Records when agents on this machine were runnable but got no CPU, from the kernel's {@code schedstat}. This shows a
 * starved member independently of its own metrics. Only the threads that heartbeats depend on count. Thread-safe.
 */
public final class CpuWaits implements AutoCloseable {
    private static final long SAMPLE_MILLISECONDS = 50;
    /** The list of agents is refreshed once in this many samples. */
    private static final int SAMPLES_PER_SEARCH = 5;
    /** Shorter waits are normal on a busy machine. */
    private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** Enough for one thread that is starved for an hour. */
    private static final int MAX_KEPT = 72_000;

    private static final List<String> THREADS = List.of("fusebox-loop", "VM Thread");

    private final Path processes;
    private final List<AgentProcess> agents = new ArrayList<>();
    private final Map<Path, Long> waitedByThread = new HashMap<>();
    private final List<Wait> waits = new ArrayList<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("processor-waits").factory());
    private long samples;

    private record Wait(AgentProcess agent, long untilNanos, long nanos) {}

    /**
     * The CPU wait of one pod's agent.
     *
     * @param nanos how long the agent was runnable without running
     */
    public record Starved(String pod, long nanos) {}

    /** Reads the given folder instead of {@code /proc}, and only when {@link #sample} is called. */
    CpuWaits(Path processes) {
        this.processes = processes;
    }

    /** Watches the agents of this machine from now on. */
    public static CpuWaits ofThisMachine() {
        CpuWaits waits = new CpuWaits(Path.of("/proc"));
        waits.sampler.scheduleWithFixedDelay(
                () -> waits.sample(System.nanoTime()), 0, SAMPLE_MILLISECONDS, TimeUnit.MILLISECONDS);
        return waits;
    }

    /**
     * Returns the namespace's pod with the longest total CPU wait, over waits that ended between the monotonic times.
     */
    public synchronized Optional<Starved> worst(String namespace, long fromNanos, long toNanos) {
        Map<String, Long> byPod = new HashMap<>();
        waits.stream()
                .filter(wait -> wait.agent.namespace().equals(namespace))
                .filter(wait -> wait.untilNanos - fromNanos >= 0 && wait.untilNanos - toNanos <= 0)
                .forEach(wait -> byPod.merge(wait.agent.pod(), wait.nanos, Long::sum));
        return byPod.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> new Starved(most.getKey(), most.getValue()));
    }

    synchronized void sample(long nowNanos) {
        if (samples++ % SAMPLES_PER_SEARCH == 0) {
            agents.clear();
            agents.addAll(AgentProcess.all(processes));
        }
        Map<Path, Long> now = new HashMap<>();
        agents.forEach(agent -> sampleThreads(agent, nowNanos, now));
        waitedByThread.clear();
        waitedByThread.putAll(now);
    }

    private void sampleThreads(AgentProcess agent, long nowNanos, Map<Path, Long> now) {
        for (AgentProcess.Usage thread : agent.threads(name -> THREADS.stream().anyMatch(name::startsWith))) {
            long total = thread.waitedNanos();
            long waited = total - waitedByThread.getOrDefault(thread.thread(), total);
            now.put(thread.thread(), total);
            if (waited >= MIN_NANOS && waits.size() < MAX_KEPT) {
                waits.add(new Wait(agent, nowNanos, waited));
            }
        }
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}

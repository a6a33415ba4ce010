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
 * How long agents on this machine were ready to run and were given no processor, as its kernel counts it ({@code schedstat}): what a
 * starved member looks like from outside, whatever it says of itself. Looks at the threads without which an agent says nothing.
 * Thread-safe.
 */
public final class CpuWaits implements AutoCloseable {
    private static final long LOOK_MILLISECONDS = 50;
    /** So many looks at known agents to one search for new ones. */
    private static final int LOOKS_PER_SEARCH = 5;
    /** Shorter waits are what any busy machine has. */
    private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** An hour of one thread that never gets its turn. */
    private static final int MAX_KEPT = 72_000;

    private static final List<String> THREADS = List.of("fusebox-loop", "VM Thread");

    private final Path processes;
    private final List<AgentProcess> agents = new ArrayList<>();
    private final Map<Path, Long> waitedByThread = new HashMap<>();
    private final List<Wait> waits = new ArrayList<>();
    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("processor-waits").factory());
    private long looked;

    private record Wait(AgentProcess agent, long untilNanos, long nanos) {}

    /**
     * The CPU wait of one pod's agent.
     *
     * @param nanos how long the agent was runnable without running
     */
    public record Starved(String pod, long nanos) {}

    /** Looks at that folder of processes from now on. */
    CpuWaits(Path processes) {
        this.processes = processes;
    }

    /** Watches the agents of this machine from now on. */
    public static CpuWaits ofThisMachine() {
        CpuWaits waits = new CpuWaits(Path.of("/proc"));
        waits.looks.scheduleWithFixedDelay(
                () -> waits.look(System.nanoTime()), 0, LOOK_MILLISECONDS, TimeUnit.MILLISECONDS);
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

    synchronized void look(long nowNanos) {
        if (looked++ % LOOKS_PER_SEARCH == 0) {
            agents.clear();
            agents.addAll(AgentProcess.all(processes));
        }
        Map<Path, Long> now = new HashMap<>();
        agents.forEach(agent -> lookAtThreads(agent, nowNanos, now));
        waitedByThread.clear();
        waitedByThread.putAll(now);
    }

    private void lookAtThreads(AgentProcess agent, long nowNanos, Map<Path, Long> now) {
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
        looks.shutdownNow();
    }
}

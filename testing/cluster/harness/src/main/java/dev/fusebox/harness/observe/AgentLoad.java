package dev.fusebox.harness.observe;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Samples each second how long the threads of a namespace's agents ran, and how long they waited for a CPU. The kernel
 * counts a wait when it ends, so a sample can exceed one second. Thread-safe.
 */
public final class AgentLoad implements AutoCloseable {
    /** The thread that runs the protocol. */
    private static final String LOOP = "fusebox-loop";

    private static final double NANOS_PER_MILLI = 1e6;

    private final Path processes;
    private final String namespace;
    private final Map<Path, AgentProcess.Usage> before = new HashMap<>();
    private final List<Long> worstMillis = new ArrayList<>();
    private final List<Long> loopMillis = new ArrayList<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("agent-load").factory());
    private long beforeNanos;
    private long ranNanos;
    private long agentNanos;

    /** Reads the given folder instead of {@code /proc}, and only when {@link #sample} is called. */
    AgentLoad(Path processes, String namespace) {
        this.processes = processes;
        this.namespace = namespace;
    }

    /** Watches the agents of this machine from now on. */
    public static AgentLoad of(String namespace) {
        AgentLoad load = new AgentLoad(Path.of("/proc"), namespace);
        load.sampler.scheduleWithFixedDelay(() -> load.sample(System.nanoTime()), 0, 1, TimeUnit.SECONDS);
        return load;
    }

    /** Returns the longest CPU wait of any thread, per agent and second. That thread may be an unimportant one. */
    public synchronized Percentiles worstMillis() {
        return Percentiles.of(worstMillis);
    }

    /** Returns the CPU wait of the protocol thread, per agent and second. */
    public synchronized Percentiles loopMillis() {
        return Percentiles.of(loopMillis);
    }

    /** Returns the mean CPU usage of one agent, in cores. */
    public synchronized double cores() {
        return agentNanos == 0 ? 0 : (double) ranNanos / agentNanos;
    }

    synchronized void sample(long nowNanos) {
        Map<Path, AgentProcess.Usage> now = new HashMap<>();
        long passedNanos = nowNanos - beforeNanos;
        for (AgentProcess agent : AgentProcess.all(processes)) {
            if (!agent.namespace().equals(namespace)) {
                continue;
            }
            boolean known = false;
            long worstNanos = 0;
            long loopNanos = 0;
            for (AgentProcess.Usage thread : agent.threads(name -> true)) {
                now.put(thread.thread(), thread);
                AgentProcess.Usage earlier = before.get(thread.thread());
                if (earlier != null) {
                    known = true;
                    long waitedNanos = thread.waitedNanos() - earlier.waitedNanos();
                    worstNanos = Math.max(worstNanos, waitedNanos);
                    loopNanos += thread.name().startsWith(LOOP) ? waitedNanos : 0;
                    ranNanos += thread.ranNanos() - earlier.ranNanos();
                }
            }
            if (known) {
                agentNanos += passedNanos;
                double seconds = (double) passedNanos / TimeUnit.SECONDS.toNanos(1);
                worstMillis.add(Math.round(worstNanos / NANOS_PER_MILLI / seconds));
                loopMillis.add(Math.round(loopNanos / NANOS_PER_MILLI / seconds));
            }
        }
        before.clear();
        before.putAll(now);
        beforeNanos = nowNanos;
    }

    @Override
    public void close() {
        sampler.shutdownNow();
    }
}

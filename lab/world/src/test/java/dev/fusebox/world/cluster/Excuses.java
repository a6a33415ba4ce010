package dev.fusebox.world.cluster;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Measures, from the world alone, the time that a job under Fusebox may lose against its twin. */
public final class Excuses {
    /** Two hard leases, or the longest detection timeout. */
    private static final int FENCE_SECONDS = 61;

    private final World world;
    private final UnattendedJob job;
    private final Program program;
    private final Map<Kind, Integer> seconds = new EnumMap<>(Kind.class);
    private final Map<SimPod, Integer> silentSeconds = new HashMap<>();
    private boolean allSilent;
    private double sampledAt;

    /** The two excuses. A fault of an agent or the operator has none. */
    public enum Kind {
        FENCE,
        SILENT_PAUSE
    }

    /** Begins to sample once per second. */
    public Excuses(World world, UnattendedJob job, Program program) {
        this.world = world;
        this.job = job;
        this.program = program;
        sampledAt = world.now();
        world.everySecond(this::sample);
    }

    /** Allows one restart for a healthy pause without a sign of life. */
    public void onSilentPause() {
        seconds.merge(Kind.SILENT_PAUSE, job.job.settings.graceSeconds() + program.startSeconds, Integer::sum);
    }

    private void sample() {
        int elapsed = (int) Math.round(world.now() - sampledAt);
        sampledAt = world.now();
        if (job.workload.hasFailed()) {
            return;
        }
        allSilent = false;
        if (program.steadySeconds() > 0) {
            return;
        }
        allSilent = job.job.referee.wentSilentAsAWhole()
                && job.group.pods().stream()
                        .noneMatch(pod -> pod.hasStarted() && !pod.reachesOperator() && !pod.isCutOffOrFrozen());
        long fenced = world.pods.stream()
                .filter(pod ->
                        job.job.command(pod, job.job.referee.latestEpoch()).isPresent()
                                && !pod.reachesOperator()
                                && pod.isCutOffOrFrozen()
                                && (pod.agent().isPresent() || !pod.node.reachesApi()))
                .filter(pod ->
                        silentSeconds.merge(pod, 1, Integer::sum) <= FENCE_SECONDS + job.job.settings.graceSeconds())
                .count();
        if (allSilent || fenced > 0) {
            seconds.merge(Kind.FENCE, elapsed, Integer::sum);
        }
    }

    public Map<Kind, Integer> seconds() {
        return new EnumMap<>(seconds);
    }

    /** Returns the excuse that has held for minutes, and has no end of its own. */
    public Optional<Kind> lasting() {
        return Optional.of(Kind.FENCE)
                .filter(kind -> allSilent && seconds.getOrDefault(kind, 0) >= Program.TIMEOUT_SECONDS / 2);
    }
}

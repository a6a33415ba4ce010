package dev.fusebox.world.cluster;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Measures, from the world alone, the time that a job under Fusebox may lose against its twin. */
public final class Excuses {
    /** Two hard leases, or the longest detection timeout. */
    private static final int FENCE_SECONDS = 61;

    private final World world;
    private final UnattendedJob job;
    private final Program program;
    private final Map<Kind, Integer> seconds = new EnumMap<>(Kind.class);
    private final Set<Kind> lasting = EnumSet.noneOf(Kind.class);
    private final Map<SimPod, Integer> silentSeconds = new HashMap<>();
    private double sampledAt;

    /** The four excuses. */
    public enum Kind {
        NO_OPERATOR,
        FENCE,
        AGENT_FAULT,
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

    /** Allows one restart for a fault of that length. */
    public void allowRestart(Kind kind, int faultSeconds) {
        seconds.merge(kind, faultSeconds + job.job.settings.graceSeconds() + program.startSeconds, Integer::sum);
    }

    private void sample() {
        int elapsed = (int) Math.round(world.now() - sampledAt);
        sampledAt = world.now();
        if (job.workload.hasFailed()) {
            return;
        }
        lasting.clear();
        if (program.steadySeconds() > 0) {
            return;
        }
        List<SimPod> pods = job.group.pods();
        boolean blocked = pods.stream().anyMatch(pod -> pod.operatorBlocked && pod.isReachable());
        boolean stranded = blocked && !job.group.allowsActions();
        boolean changesLeader =
                world.operators.leader().isEmpty() && !world.operators.running().isEmpty();
        if (changesLeader || !world.api.isUp() || stranded) {
            lasting.add(Kind.NO_OPERATOR);
        }
        if (job.job.referee.wentSilentAsAWhole()) {
            lasting.add(Kind.FENCE);
        }
        long fenced = world.pods.stream()
                .filter(pod ->
                        job.job.command(pod, job.job.referee.latestEpoch()).isPresent()
                                && !pod.reachesOperator()
                                && (pod.agent().isPresent() || !pod.node.reachesApi()))
                .filter(pod ->
                        silentSeconds.merge(pod, 1, Integer::sum) <= FENCE_SECONDS + job.job.settings.graceSeconds())
                .count();
        Stream.concat(lasting.stream(), Stream.of(Kind.FENCE).filter(any -> fenced > 0))
                .limit(1)
                .forEach(kind -> seconds.merge(kind, elapsed, Integer::sum));
    }

    public Map<Kind, Integer> seconds() {
        return new EnumMap<>(seconds);
    }

    /** Returns the excuse that has held for minutes, and has no end of its own. */
    public Optional<Kind> lasting() {
        return lasting.stream()
                .filter(kind -> seconds.getOrDefault(kind, 0) >= Program.TIMEOUT_SECONDS / 2)
                .findFirst();
    }
}

package dev.fusebox.world.cluster;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Measures, from the world alone, the time that a job under Fusebox may lose against its twin. */
public final class Excuses {
    /** Two hard leases, or the longest detection timeout. */
    private static final int FENCE_SECONDS = 61;

    /** No built-in profile ends a pause before two minutes. Its last step and the samples may be some seconds off. */
    private static final int LIFELESS_SECONDS = 115;

    private static final int SIGNAL_SECONDS = 5;

    private final World world;
    private final UnattendedJob job;
    private final Program program;
    private final Map<Kind, Integer> seconds = new EnumMap<>(Kind.class);
    private final Map<SimPod, Integer> silentSeconds = new HashMap<>();

    /** The ranks that would be witnesses, had they not lacked a leader of the operator when they last ran. */
    private final Set<SimPod> missedWitnesses = new HashSet<>();

    private Optional<Pause> pause = Optional.empty();
    private boolean allSilent;
    private double sampledAt;

    /** The two excuses. A fault of an agent or the operator has none. */
    public enum Kind {
        FENCE,
        SILENT_PAUSE
    }

    private record Pause(double begunAt, int seconds, List<SimCommand> commands) {}

    /** Begins to sample once per second. */
    public Excuses(World world, UnattendedJob job, Program program) {
        this.world = world;
        this.job = job;
        this.program = program;
        sampledAt = world.now();
        world.everySecond(this::sample);
    }

    /** Allows one restart for a healthy pause without a sign of life, if Fusebox ends the commands for it. */
    public void onSilentPause(int pauseSeconds) {
        pause = Optional.of(new Pause(world.now(), pauseSeconds, List.copyOf(job.job.commands)));
    }

    private void judgePause(Pause last) {
        if (last.commands.stream().allMatch(SimCommand::isUndisturbed)) {
            return;
        }
        pause = Optional.empty();
        double lasted = world.now() - last.begunAt;
        if (lasted >= LIFELESS_SECONDS && lasted <= last.seconds + SIGNAL_SECONDS) {
            seconds.merge(Kind.SILENT_PAUSE, job.job.settings.graceSeconds() + program.startSeconds, Integer::sum);
        }
    }

    private void findMissedWitnesses() {
        for (SimPod pod : world.pods) {
            if (pod.isCutOffOrFrozen() || pod.hearsLeader()) {
                missedWitnesses.remove(pod);
            } else if (pod.agentRuns() && hasRunLastEpoch(pod)) {
                missedWitnesses.add(pod);
            }
        }
    }

    private boolean hasRunLastEpoch(SimPod pod) {
        return job.job.command(pod, job.job.referee.latestEpoch()).isPresent();
    }

    private void sample() {
        int elapsed = (int) Math.round(world.now() - sampledAt);
        sampledAt = world.now();
        if (job.workload.hasFailed()) {
            return;
        }
        pause.ifPresent(this::judgePause);
        allSilent = false;
        if (program.steadySeconds() > 0) {
            missedWitnesses.clear();
            return;
        }
        findMissedWitnesses();
        if (world.operators.leader().isEmpty()) {
            return;
        }
        allSilent = missedWitnesses.isEmpty()
                && job.job.referee.wentSilentAsAWhole()
                && job.group.pods().stream()
                        .noneMatch(pod -> pod.hasStarted() && !pod.reachesOperator() && !pod.isCutOffOrFrozen());
        long fenced = world.pods.stream()
                .filter(pod -> hasRunLastEpoch(pod)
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

package dev.fusebox.world.cluster;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Measures, from the world alone, the time that a job under Fusebox may lose against its twin. */
public final class Excuses {
    /** Two hard leases, or the longest detection timeout. */
    private static final int FENCE_SECONDS = 61;

    /** No built-in profile ends a pause before two minutes. Its last step and the samples may be some seconds off. */
    private static final int LIFELESS_SECONDS = 115;

    private static final int SIGNAL_SECONDS = 5;

    /** An agent notices within this time that its stream to a lost operator is dead. */
    private static final int DEAD_STREAM_SECONDS = 20;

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
    private double ledAt;

    /** Whether the job has stopped working while an agent could take its stream to a leader for open. */
    private Optional<Boolean> burnIsTold = Optional.empty();

    /** The excuses. In all but the second and the last, going on could run a rank twice. */
    public enum Kind {
        FENCE,
        SILENT_PAUSE,
        /** A restarted container waits for an operator that may have heard of the burn, or of a member's loss. */
        TOLD_BURN,
        /** An operator has heard a pod that now lacks it, and the pod may not be evicted, or has no witness. */
        UNHEARD_POD,
        /** A JobSet has two faults and one restart, which has covered both only in the twin. */
        ONE_RESTART_FOR_TWO_FAULTS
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
        ledAt = world.operators.leader().isPresent() ? world.now() : ledAt;
        if (job.runningCommands() == job.group.replicas) {
            burnIsTold = Optional.empty();
        } else if (burnIsTold.isEmpty()) {
            burnIsTold = Optional.of(world.now() - ledAt <= DEAD_STREAM_SECONDS);
        }
        if (program.steadySeconds() > 0) {
            missedWitnesses.clear();
            return;
        }
        findMissedWitnesses();
        if (world.operators.leader().isEmpty()) {
            if (restartedContainerLacksAgreement()) {
                seconds.merge(Kind.TOLD_BURN, elapsed, Integer::sum);
            }
            return;
        }
        if (unheardPodMustStay()) {
            seconds.merge(Kind.UNHEARD_POD, elapsed, Integer::sum);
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

    private boolean restartedContainerLacksAgreement() {
        List<SimPod> members = world.pods.stream().filter(this::hasRunLastEpoch).toList();
        return job.group.pods().stream().anyMatch(pod -> pod.restarts() > 0 && waitsAlthoughKnown(pod))
                && (burnIsTold.orElse(false)
                        || members.stream().anyMatch(pod -> !pod.isReachable() || pod.agentStarts > 1));
    }

    private boolean unheardPodMustStay() {
        FailurePolicy policy = job.workload.policy;
        boolean evictionEndsWorkload = job.group.owner.isJob()
                && !policy.ignoresDisruptions()
                && policy.backoffLimit() == 0
                && job.workload.restarts() >= policy.maxRestarts();
        boolean lacksWitness = job.group.pods().stream().noneMatch(SimPod::reachesOperator);
        return (job.group.refusesEvictions() || evictionEndsWorkload || lacksWitness)
                && job.group.pods().stream().anyMatch(pod -> pod.operatorBlocked && waitsAlthoughKnown(pod));
    }

    private static boolean waitsAlthoughKnown(SimPod pod) {
        return pod.asideMark.isKnownToOperator() && !pod.asideMark.isSet();
    }

    public Map<Kind, Integer> seconds() {
        return new EnumMap<>(seconds);
    }

    /** Returns the excuse that has held for minutes, and has no end of its own. */
    public Optional<Kind> lasting() {
        return (allSilent ? Stream.of(Kind.FENCE, Kind.UNHEARD_POD) : Stream.of(Kind.UNHEARD_POD))
                .filter(kind -> seconds.getOrDefault(kind, 0) >= Program.TIMEOUT_SECONDS / 2)
                .findFirst();
    }
}

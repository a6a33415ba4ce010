package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.PodFact;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** A command that a pod may run, and of whose end there is no proof. Times are monotonic. */
final class Command {
    static final long PAST = Long.MIN_VALUE;

    /** The kubelet learns of a deletion a little later than the operator, and counts the grace period from then. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(2);
    /** The largest difference between the clocks of operator and API server that cuts no save short. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    /** Keeps a time in nanoseconds from overflowing. */
    private static final long MAX_GRACE_SECONDS = 365 * 86_400L;

    final long epoch;

    /** The pod as it was last seen. */
    PodFact pod;

    boolean podIsGone;

    /** When the fence time began; empty while the pod is a member. */
    Optional<Long> overNanos = Optional.empty();

    /** Since when the pod's fuse is known to burn, even if nothing reaches the pod. */
    Optional<Long> witnessedNanos = Optional.empty();

    /** Whether Kubernetes ends or has replaced the pod, so that the group waits for no witness. */
    boolean leftToKubernetes;

    /** The hard lease that the command is known to hold; 0 for none. */
    int heldMilliseconds;

    /** When the kubelet ends a save. A command whose pod knows of its deletion needs no lease until then. */
    long saveEndNanos = PAST;

    /** Whether the container ran when the epoch ended, or later. An earlier end may precede an unseen restart. */
    boolean containerRan;

    /** The pods that this one had to hear when the epoch ended for it. Only they count as its witnesses. */
    Set<String> stayed = Set.of();

    Command(PodFact pod, long epoch) {
        this.pod = pod;
        this.epoch = epoch;
    }

    String uid() {
        return pod.uid();
    }

    /** Counts on the operator's own clock. The deadline serves only a new leader, which did not see the deletion. */
    void beginSave(CommandFact.Deletion deletion, Evaluation now) {
        long secondsLeft = Duration.between(now.wall().minus(CLOCK_ERROR), deletion.deadline())
                .toSeconds();
        saveEndNanos = now.nowNanos() + untilKillNanos(Math.min(secondsLeft, deletion.graceSeconds()));
    }

    /** Returns the time from a deletion with that grace period to the kubelet's SIGKILL. */
    static long untilKillNanos(long graceSeconds) {
        return KUBELET_DELAY
                .plusSeconds(Math.clamp(graceSeconds, -KUBELET_DELAY.toSeconds(), MAX_GRACE_SECONDS))
                .toNanos();
    }

    static long graceNanos(long graceSeconds) {
        return Duration.ofSeconds(Math.clamp(graceSeconds, 0, MAX_GRACE_SECONDS))
                .toNanos();
    }
}

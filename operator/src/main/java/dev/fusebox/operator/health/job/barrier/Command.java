package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Evaluation;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * What {@link CommandDeadlines} remembers about one pod's command. The entry exists from the moment at which the
 * command may have started until it is known to have ended.
 *
 * <p>A command belongs to one epoch. When that epoch ends for the pod, the supervisor kills the command within the
 * fence time, even if the pod is cut off. When the pod is deleted, the command may also use the pod's grace period to
 * save a checkpoint. Times are monotonic.
 */
final class Command {
    /** Stands for a deadline that is not set, and so holds nothing up. */
    static final long PAST = Long.MIN_VALUE;

    /** The kubelet learns of a deletion a little later than the operator, and counts the grace period from then. */
    private static final Duration KUBELET_DELAY = Duration.ofSeconds(2);
    /** The margin for a difference between the clocks of operator and API server, so that no save is cut short. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(1);
    /** Keeps a time in nanoseconds from overflowing. */
    private static final long MAX_GRACE_SECONDS = 365 * 86_400L;

    final long epoch;

    /** The pod as it was last seen. */
    PodFact pod;

    boolean podIsGone;

    /**
     * When the fence time began, which is normally when the epoch ended for the pod; empty while the pod takes part in
     * the epoch.
     */
    Optional<Long> fenceStartNanos = Optional.empty();

    /**
     * Since when the pod is certain to end its command, even if no message reaches it. A pod ends its command when
     * another member stops sending it heartbeats. So the usual proof is a witness: a member that has ended the epoch,
     * or dropped the pod from it.
     */
    Optional<Long> witnessedNanos = Optional.empty();

    /** By when a witness has ended without a report. A roll call may outlast that, so it starts no hard lease's wait. */
    Optional<Long> witnessEndedNanos = Optional.empty();

    /** Whether the pod's container has restarted without a witness, so that its command may have stepped aside. */
    boolean mayRunAside;

    /**
     * Whether the pod is gone, or is ending while a new pod has arrived. Kubernetes has then given the pod up, and the
     * job restarts without waiting for a witness, at the risk of an overlap.
     */
    boolean leftToKubernetes;

    /**
     * The command's hard lease: how long after the pod's last answer from its peers or the operator the command is
     * killed, even during a save. 0 if none is known.
     */
    int heldMilliseconds;

    /**
     * When the kubelet kills the container of the deleted pod. A pod that knows of its deletion may save until then,
     * even beyond the fence time.
     */
    long saveEndNanos = PAST;

    /**
     * Whether the container was seen running when the epoch ended, or later. If so, a status that shows it terminated
     * proves that the command has ended. If not, that status may be older than a restart of the container.
     */
    boolean containerRan;

    /**
     * The UIDs of the pods whose heartbeats this pod still expected when its epoch ended. Only they can be its
     * witnesses.
     */
    Set<String> possibleWitnesses = Set.of();

    Command(PodFact pod, long epoch) {
        this.pod = pod;
        this.epoch = epoch;
    }

    Optional<Long> anyWitnessNanos() {
        return witnessedNanos.or(() -> witnessEndedNanos);
    }

    String uid() {
        return pod.uid();
    }

    /**
     * Sets the end of the save to one grace period from now, by the operator's own clock. When the deletion's deadline
     * shows that less is left, as for a new leader that did not see the deletion begin, the remainder counts.
     */
    void beginSave(CommandFact.Deletion deletion, Evaluation now) {
        long secondsLeft = Duration.between(now.wall().minus(CLOCK_ERROR), deletion.deadline())
                .toSeconds();
        saveEndNanos = now.nowNanos() + untilKillNanos(Math.min(secondsLeft, deletion.graceSeconds()));
    }

    /**
     * Returns the time from a deletion with that grace period to the kubelet's SIGKILL. A negative period stands for a
     * deadline that has passed, and shortens the result to no less than zero.
     */
    static long untilKillNanos(long graceSeconds) {
        return KUBELET_DELAY
                .plusSeconds(Math.clamp(graceSeconds, -KUBELET_DELAY.toSeconds(), MAX_GRACE_SECONDS))
                .toNanos();
    }

    /** Converts a grace period to nanoseconds, without overflow. */
    static long graceNanos(long graceSeconds) {
        return Duration.ofSeconds(Math.clamp(graceSeconds, 0, MAX_GRACE_SECONDS))
                .toNanos();
    }
}

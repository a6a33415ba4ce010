package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A failure of the job's program, such as a crash or a hang, with all that a {@link FailureRule} needs to choose the
 * remedy. It exists only once the commands in all pods have ended, because until then their reports can change which
 * pod is the cause.
 *
 * @param attempts the job's record, which ends with {@code attempt}
 * @param pods the job's live pods
 * @param culprit the pod whose command failed first; empty if no live pod is known as that
 * @param suspect the pod that a new pod or another node might cure; not every failure with a culprit has one
 * @param requested whether the program has asked for the restart
 * @param userLimit the number of failures that the user allows with {@code --restarts} or {@code --give-up-after}; 0 if
 *     the user has set none
 * @param barred the remedies that are not available: the group's settings exclude them, or they were refused for this
 *     failure
 */
public record JobFailure(
        Attempts attempts,
        Attempt attempt,
        List<PodFact> pods,
        Optional<Culprit> culprit,
        Optional<Suspect> suspect,
        boolean requested,
        int userLimit,
        Set<Rung> barred) {

    /**
     * The live pod whose command failed first.
     *
     * @param exitCode the command's own; 0 if it did not exit by itself
     * @param mayHaveLeftovers whether files or ports that the command's first run has left behind may be the cause:
     *     this was its first restart in the pod's container, and no signal killed it
     */
    public record Culprit(PodFact pod, int exitCode, boolean mayHaveLeftovers) {}

    /**
     * The pod that alone has caused the failure, in a way that a new pod or another node might cure. A failure has no
     * suspect if all pods failed, if the program ran out of memory, if the pod's command does not run under the
     * supervisor {@code fusebox-run}, or once the failure has led to more than a restart of the commands, such as a new
     * pod.
     *
     * @param nodeHasCondition whether its node has a condition that the spec lists as a fault in {@code nodeConditions}
     * @param nodeIsClosed whether its node takes no new pods, while a worker node without a pod of the job does, so
     *     that a replacement would land on another node
     */
    public record Suspect(PodFact pod, boolean nodeHasCondition, boolean nodeIsClosed) {}

    /**
     * Returns the failure that has ended the job's latest attempt to run (epoch); empty if none has, or a command may
     * still run. {@code starts} says, by pod UID, how often the command has started in its container.
     */
    static Optional<JobFailure> find(
            Observation seen, Attempts attempts, Map<String, Integer> starts, Set<Rung> barred) {
        return attempts.of(seen.epoch().number())
                .filter(entry ->
                        !seen.barrier().commandsMayRun() && entry.attempt().end() == Attempt.End.FAILED)
                .map(entry -> new JobFailure(
                        attempts,
                        entry.attempt(),
                        seen.livePods(),
                        culprit(seen, starts),
                        seen.failure()
                                .suspect()
                                .filter(pod -> entry.attempt().suspect().isPresent() && entry.ledTo(Rung.RESTART))
                                .filter(seen.commands()::isSupervised)
                                .map(pod -> suspect(seen, pod)),
                        seen.failure().requested(),
                        seen.commands().userLimit(),
                        barred));
    }

    private static Optional<Culprit> culprit(Observation seen, Map<String, Integer> starts) {
        Observation.FailureReport report = seen.failure();
        // When a signal has killed the process, leftovers are not the cause, because files and ports send no signals.
        return seen.livePods().stream()
                .filter(pod -> pod.name().equals(report.podName()))
                .findFirst()
                .map(pod -> new Culprit(
                        pod, report.exitCode(), starts.getOrDefault(pod.uid(), 0) == 2 && !report.killed()));
    }

    private static Suspect suspect(Observation seen, PodFact pod) {
        Optional<NodeFact> node = seen.nodes().named(pod.node());
        return new Suspect(
                pod,
                node.filter(seen.spec().remediation()::namesFaultOf).isPresent(),
                node.filter(own -> !own.takesPods() && hasOtherNode(seen)).isPresent());
    }

    private static boolean hasOtherNode(Observation seen) {
        Set<String> used = seen.livePods().stream().map(PodFact::node).collect(Collectors.toSet());
        return seen.nodes().all().stream()
                .anyMatch(node -> node.takesPods() && !node.controlPlane() && !used.contains(node.name()));
    }

    /** Compares the failure with earlier ones. It must have a suspect. */
    Recurrence recurrence() {
        return new Recurrence(attempts, attempt, pods);
    }

    /** Returns whether the suspect has left its node for this failure, so that the job has yet to try the new one. */
    boolean hasJustMoved() {
        return attempts.of(attempt.epoch())
                .filter(entry -> entry.ledTo(Rung.ANOTHER_NODE))
                .isPresent();
    }
}

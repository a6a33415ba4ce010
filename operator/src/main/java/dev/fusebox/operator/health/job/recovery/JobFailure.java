package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.pace.Departures;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The end of a job's epoch, with all that a {@link MoveRule} or a {@link FailureRule} needs to choose the remedy. It
 * exists only once the commands in all pods have ended, because until then their reports can change which pod is the
 * cause.
 *
 * @param attempts the job's record, which ends with {@code attempt}
 * @param pods the job's live pods
 * @param culprit the pod whose command failed first; empty if no live pod is known as that
 * @param suspects the pods whose nodes the failure points to. There are none once the failure has led to more than a
 *     restart of the commands, or the program has shown to be the cause
 * @param members the epoch's pods that are still there, on nodes that answer
 * @param degraded the pod that may leave its node for a degraded link
 * @param requested whether the program has asked for the restart
 * @param oldAgents whether some pod has an agent older than 0.6.0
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
        List<Site> suspects,
        List<Site> members,
        Optional<PodFact> degraded,
        boolean requested,
        boolean oldAgents,
        int userLimit,
        Set<Rung> barred,
        RemediationPolicy policy,
        Instant now) {
    /**
     * The live pod whose command failed first.
     *
     * @param exitCode the command's own; 0 if it did not exit by itself
     * @param mayHaveLeftovers whether files or ports that the command's first run has left behind may be the cause:
     *     this was its first restart in the pod's container, and no signal killed it
     */
    public record Culprit(PodFact pod, int exitCode, boolean mayHaveLeftovers) {}

    /** Returns the end of the job's latest epoch; empty if that has not ended, or a command may still run. */
    static Optional<JobFailure> find(Observation seen, Attempts attempts, RecoveryState state, Set<Rung> barred) {
        return attempts.of(seen.epoch().number())
                .filter(entry -> !seen.barrier().commandsMayRun()
                        && !seen.epoch().phase().hasEpoch())
                .map(entry -> new JobFailure(
                        attempts,
                        entry.attempt(),
                        seen.livePods(),
                        culprit(seen, state.starts()),
                        entry.ledTo(Rung.RESTART) && !Stretch.of(attempts).pointsToProgram()
                                ? sites(seen.failure().suspects().pods().stream(), seen, state)
                                : List.of(),
                        sites(
                                seen.livePods().stream()
                                        .filter(pod -> seen.epoch().members().contains(pod.uid())
                                                && seen.nodes().state(pod.node()) == NodeState.READY),
                                seen,
                                state),
                        SlowJobRule.leaving(seen).map(Departures.Candidate::pod),
                        seen.failure().requested(),
                        seen.agents().anyIsOld(),
                        seen.commands().userLimit(),
                        barred,
                        seen.spec().remediation(),
                        seen.wall()));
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

    /** Only a command under a supervisor starts again with the others in a new pod. */
    private static List<Site> sites(Stream<PodFact> pods, Observation seen, RecoveryState state) {
        return pods.filter(seen.commands()::isSupervised)
                .flatMap(pod -> Site.of(pod, seen, state).stream())
                .toList();
    }

    /** A suspect's controller may have deleted it already, and its node must still be closed to its successor. */
    Stream<Site> membersAndSuspects() {
        return Stream.concat(members.stream(), suspects.stream());
    }

    Stretch stretch() {
        return Stretch.of(attempts);
    }

    Patience patience() {
        return Patience.of(attempts, policy);
    }

    /** Returns whether the program itself has failed, as opposed to an interruption or a killed container. */
    boolean isOfProgram() {
        return attempt.end() == Attempt.End.FAILED;
    }

    /** Returns whether this failure has so far led to that remedy, and to no stronger one. */
    boolean hasLedTo(Rung rung) {
        return attempts.of(attempt.epoch()).filter(entry -> entry.ledTo(rung)).isPresent();
    }
}

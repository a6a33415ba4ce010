package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells the rules for a job's recovery what state the job's commands are in, and whether the operator can make them
 * exit.
 *
 * <p>If the label {@code fusebox.dev/run} has put the supervisor there, the command is <em>wrapped</em>, and the
 * operator can send it orders through the pod's agent. A supervisor that the user has written into the pod's command is
 * <em>hand-written</em>, and takes no orders.
 */
public record Commands(Observation seen) {

    /**
     * Returns whether the job can be handed over, which means that all commands exit, so that the workload's controller
     * acts. At least one supervisor must take orders now. If one supervisor is hand-written, the job cannot be handed
     * over, because that supervisor would keep waiting for the pods that have exited. A wrapped command whose agent is
     * not connected to the operator is no obstacle.
     */
    public boolean canBeHandedOver() {
        return seen.livePods().stream().anyMatch(this::acceptsRunAdvice)
                && seen.livePods().stream()
                        .filter(pod -> pod.command().supervised())
                        .allMatch(pod -> pod.command().wrapped().isPresent());
    }

    /**
     * Returns the number of failures that the user allows with {@code --restarts} or {@code --give-up-after}; 0 if the
     * user has set none.
     */
    public int userLimit() {
        return seen.livePods().stream()
                .flatMap(this::reports)
                .mapToInt(SupervisorReport::getFailureLimit)
                .max()
                .orElse(0);
    }

    /** Returns when the commands may start again. */
    Restarts restarts() {
        return Restarts.of(seen.livePods(), seen.pods().minMembers(), this::reports);
    }

    /** Returns the live pods with a wrapped command. */
    public List<PodFact> wrappedPods() {
        return seen.livePods().stream()
                .filter(pod -> pod.command().wrapped().isPresent())
                .toList();
    }

    /**
     * Returns whether a new pod is expected to start by itself while it lacks the operator. Such a pod cannot report
     * that, so the reports of the job's other pods count for it. No rule that keeps two commands apart may rest on this.
     */
    public boolean allStartAlone() {
        return wrappedPods().stream()
                .allMatch(pod -> pod.command().wrapped().orElseThrow().startsAlone());
    }

    /** Returns whether the pod's present supervisor takes orders, has run its command, and has not exited. */
    boolean hasRun(PodFact pod) {
        return acceptsRunAdvice(pod)
                && reports(pod)
                        .anyMatch(report -> report.getEpoch() > 0
                                && report.getEpoch() <= seen.epoch().number()
                                && report.getState() != SupervisorReport.State.ENDED);
    }

    /** Returns whether the pod's supervisor takes orders, and waits for an epoch in which to start its command. */
    boolean waits(PodFact pod) {
        return acceptsRunAdvice(pod) && state(pod) == Supervisor.WAITING;
    }

    /** Returns whether the pod has a supervisor, wrapped or hand-written. */
    boolean isSupervised(PodFact pod) {
        return seen.agents().supervisors(pod).supervise(pod, seen.spec().key());
    }

    Supervisor state(PodFact pod) {
        return seen.agents().supervisors(pod).state(pod, seen.spec().key());
    }

    Stream<SupervisorReport> reports(PodFact pod) {
        return seen.agents().supervisors(pod).of(seen.spec().key());
    }

    /**
     * Returns whether the pod's supervisor takes orders (run advice) now: its command is wrapped, and its agent is
     * connected to the operator.
     */
    private boolean acceptsRunAdvice(PodFact pod) {
        return pod.command().wrapped().isPresent() && seen.agents().isAttached(pod);
    }
}

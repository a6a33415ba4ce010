package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.stream.Stream;

/** What the pods and supervisors of a group show of its commands. Pure. */
record Commands(CurrentEpoch epoch, AgentStates agentStates) {
    /** A hand-written command, or one of an earlier release, would keep waiting for the members that have exited. */
    boolean takeAdvice(List<PodFact> pods) {
        return pods.stream().anyMatch(this::takesAdvice)
                && pods.stream()
                        .filter(pod -> pod.command().supervised())
                        .allMatch(pod -> pod.command().wrapped().isPresent()
                                && (takesAdvice(pod) || !agentStates.isAttached(pod.uid())));
    }

    /** Returns whether the pod's present supervisor has run a command. */
    boolean hasRun(PodFact pod) {
        return takesAdvice(pod)
                && reports(pod)
                        .anyMatch(report -> report.getEpoch() > 0
                                && report.getEpoch() <= epoch.number()
                                && report.getState() != SupervisorReport.State.ENDED);
    }

    boolean waits(PodFact pod) {
        return takesAdvice(pod)
                && agentStates.supervisors(pod.uid()).state(pod, epoch.spec().key()) == Supervisor.WAITING;
    }

    int userLimit(List<PodFact> pods) {
        return pods.stream()
                .flatMap(this::reports)
                .mapToInt(SupervisorReport::getFailureLimit)
                .max()
                .orElse(0);
    }

    private boolean takesAdvice(PodFact pod) {
        return pod.command().wrapped().isPresent() && agentStates.takesAdvice(pod.uid());
    }

    private Stream<SupervisorReport> reports(PodFact pod) {
        return agentStates.supervisors(pod.uid()).of(epoch.spec().key());
    }
}

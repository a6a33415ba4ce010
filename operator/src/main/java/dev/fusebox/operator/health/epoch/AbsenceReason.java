package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import java.util.List;
import java.util.Optional;

/**
 * Explains to the user why a pod takes no part in its group's epoch. The text appears in the group's status and events.
 *
 * <p>A pod must have an agent, be scheduled, have that agent connect to the operator, have an application that has
 * neither failed nor finished, be reachable by its peers, and be done with the last epoch. The explanation names the
 * first requirement that the pod does not meet. This class only words the reason, and decides nothing. Pure; keeps
 * nothing between evaluations.
 *
 * @param tookOver whether the group had an epoch under another leader of the operator, to which an agent may have been
 *     connected. The text then says only that it has not reached the current leader
 */
record AbsenceReason(AgentStates agentStates, boolean tookOver) {
    /** The port of the operator's Service, which the chart does not let a user change. */
    private static final int OPERATOR_PORT = 7443;

    /** Returns why the pod cannot be a member of the next epoch. */
    String fromNextEpoch(PodFact pod, MemberEligibility eligibility) {
        return beforeAttachment(pod)
                .or(() -> ofApplication(pod))
                .or(() -> pod.address().isEmpty() ? Optional.of("it has no IP address yet") : Optional.empty())
                .orElseGet(() -> ofEligibility(pod, eligibility));
    }

    /** Returns why the pod has not joined the epoch that is under way. */
    String fromEpoch(PodFact pod, String group) {
        return beforeAttachment(pod).or(() -> ofApplication(pod)).orElseGet(() -> ofAttachedAgent(pod, group));
    }

    /** Returns the pods, with an explanation attached to each that takes no part in the running epoch. */
    List<PodFact> diagnosed(List<PodFact> pods, EpochReports reports) {
        return pods.stream()
                .map(pod -> reports.isPresent(pod.uid())
                        ? pod
                        : pod.withDiagnosis(Kind.NOT_PRESENT, Optional.of(fromEpoch(pod, reports.group()))))
                .toList();
    }

    /** Returns why the pod's agent is not connected to the operator; empty if it is. */
    private Optional<String> beforeAttachment(PodFact pod) {
        if (!pod.injected()) {
            return Optional.of("it has no agent; see the condition MembersInjected");
        }
        if (agentStates.isAttached(pod.uid())) {
            return Optional.empty();
        }
        if (pod.node().isEmpty()) {
            return Optional.of("it is not scheduled to a node");
        }
        return pod.diagnosis(Kind.AGENT_NOT_RUNNING).or(() -> Optional.of(ofDetachedAgent(pod)));
    }

    private String ofDetachedAgent(PodFact pod) {
        if (agentStates.connection(pod.uid()).isPresent()) {
            return "its agent was connected to the operator, but is not now";
        }
        return "its agent runs, but has not yet connected to the operator" + (tookOver ? "'s current leader" : "")
                + " on TCP " + OPERATOR_PORT;
    }

    private Optional<String> ofApplication(PodFact pod) {
        if (agentStates.applicationFailed(pod.uid())) {
            return Optional.of("its application has failed, and has not started again");
        }
        return agentStates.applicationFinished(pod.uid())
                ? Optional.of("its application has finished")
                : Optional.empty();
    }

    private static String ofEligibility(PodFact pod, MemberEligibility eligibility) {
        if (eligibility.outOfReach(pod.uid())) {
            return "the other members cannot reach its agent on TCP " + pod.peerPort();
        }
        return eligibility.mayForm(pod)
                ? "its fusebox-run does not wait for the next epoch yet"
                : "its agent has not reported the burn yet";
    }

    private String ofAttachedAgent(PodFact pod, String group) {
        if (agentStates.refuses(pod.uid(), group)) {
            return "its agent has no room for this group";
        }
        return agentStates.supervisors(pod.uid()).isRunning(group)
                ? "the command of the last epoch is still ending"
                : "its agent has not acknowledged the epoch";
    }
}

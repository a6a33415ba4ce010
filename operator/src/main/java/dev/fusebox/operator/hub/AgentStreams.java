package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.suspicion.ProbeAssignments;
import dev.fusebox.proto.v1.AgentHello;
import java.util.function.Consumer;

/** Tells the parts of the {@link Hub} what happens on the agents' streams. Not thread-safe. */
record AgentStreams(
        AgentStates agentStates,
        ClusterFacts facts,
        ManagedGroups groups,
        AgentReports reports,
        ExitQuestions exits,
        RunAdvisor advisor,
        SizeLimits sizeLimits,
        ProbeAssignments probeAssignments,
        Consumer<HubEffect> effects) {
    private static final String QUARANTINED =
            "its agent sent too many invalid messages, and may reconnect after 1 to 16 minutes. See the operator's log";

    void receive(HubInput.OfAgent input, Moment now) {
        switch (input) {
            case HubInput.AgentReported report -> {
                reports.record(report.uid(), report.message(), now.nanos());
                reports.confirmContacts(report.uid(), report.message().getIdle(), now);
                advisor.reported(report.uid(), report.message().getIdle().getSupervisors());
            }
            case HubInput.AgentAttached(AgentHello hello) -> attached(hello, now);
            case HubInput.AgentDetached(String uid) -> {
                agentStates.detached(uid, now.nanos());
                groups.agentStateChanged(uid);
                if (facts.pod(uid).isEmpty()) {
                    // No deletion of a pod would ever remove this state.
                    forget(uid);
                }
            }
            case HubInput.AgentOverLimit(String uid, int limit) ->
                facts.pod(uid).ifPresent(pod -> sizeLimits.refused(uid, limit));
            case HubInput.AgentQuarantined(String uid) ->
                facts.pod(uid)
                        .ifPresent(pod -> groups.of(uid).stream()
                                .map(ManagedGroup::spec)
                                .filter(spec -> spec.selects(pod))
                                .forEach(spec -> effects.accept(new HubEffect.Emit(
                                        spec, new HealthEvent.ReporterQuarantined(pod.name(), QUARANTINED)))));
        }
    }

    private void attached(AgentHello hello, Moment now) {
        String uid = hello.getMember();
        agentStates.attached(hello, now.nanos());
        sizeLimits.forget(uid);
        groups.of(uid).forEach(group -> group.controller().reattached(uid));
        groups.agentStateChanged(uid);
        groups.dismissals(hello).forEach(push -> effects.accept(new HubEffect.Send(push)));
        probeAssignments.reattached(uid);
        exits.attached(uid);
        advisor.attached(hello);
    }

    void forget(String uid) {
        sizeLimits.forget(uid);
        agentStates.forget(uid);
        probeAssignments.forget(uid);
        exits.forget(uid);
        advisor.forget(uid);
    }
}

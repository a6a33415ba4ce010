package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Sends each command that a label wraps its advice when that changes, and makes the advice for those that no group
 * selects. Not thread-safe, except for {@link #waitingByNamespace}.
 */
final class RunAdvisor {
    private static final int MAX_REASON_LENGTH = 1_024;

    private final AgentStates agentStates;
    private final ClusterFacts facts;
    private final ManagedGroups groups;
    private final Consumer<HubEffect> effects;
    private final Set<String> wrapped = new LinkedHashSet<>();
    private final Map<String, RunAdvice> sent = new HashMap<>();

    /** An agent may report before the watch shows its pod. */
    private final Set<String> aside = new HashSet<>();

    private volatile Map<String, Integer> waitingByNamespace = Map.of();

    RunAdvisor(AgentStates agentStates, ClusterFacts facts, ManagedGroups groups, Consumer<HubEffect> effects) {
        this.agentStates = agentStates;
        this.facts = facts;
        this.groups = groups;
        this.effects = effects;
    }

    void podChanged(PodFact pod) {
        if (pod.command().wrapped().isPresent()) {
            wrapped.add(pod.uid());
            markIfAside(pod.uid());
        }
    }

    void attached(AgentHello hello) {
        sent.remove(hello.getMember());
        reported(hello.getMember(), hello.getSupervisors());
    }

    void reported(String uid, SupervisorReports reports) {
        if (reports.getSteppedAside() && aside.add(uid)) {
            markIfAside(uid);
        }
    }

    private void markIfAside(String uid) {
        if (aside.contains(uid) && wrapped.remove(uid)) {
            change(uid, CommandFact::steppedAside);
        }
    }

    void rulesRead(String uid, RunRules rules) {
        change(uid, command -> command.with(rules));
    }

    private void change(String uid, UnaryOperator<CommandFact> change) {
        if (facts.command(uid, change)) {
            groups.commandChanged(uid);
        }
    }

    void forget(String uid) {
        wrapped.remove(uid);
        aside.remove(uid);
        sent.remove(uid);
    }

    void send(String uid, RunAdvice advice) {
        if (agentStates.acceptsRunAdvice(uid) && !advice.equals(sent.put(uid, advice))) {
            String reason =
                    advice.getReason().substring(0, Math.min(advice.getReason().length(), MAX_REASON_LENGTH));
            effects.accept(new HubEffect.Send(new AgentPush(
                    uid,
                    OperatorMessage.newBuilder()
                            .setAdvice(advice.toBuilder().setReason(reason))
                            .build())));
        }
    }

    /** Advises the commands without a group. A follower knows no groups, and advises none. */
    void tick(boolean leading, long nowNanos) {
        Map<String, Integer> waiting = new HashMap<>();
        wrapped.stream()
                .filter(uid -> leading)
                .flatMap(uid -> facts.pod(uid).stream())
                .filter(pod -> pod.live()
                        && groups.of(pod.uid()).stream()
                                .noneMatch(group -> group.spec().selects(pod)))
                .forEach(pod -> {
                    RunAdvice.Builder advice = RunAdvice.newBuilder();
                    pod.command().rules().noGroup().ifPresent(none -> advice.setReason(none.why())
                            .setAction(
                                    none.stepsAside(nowNanos) ? RunAdvice.Action.STEP_ASIDE : RunAdvice.Action.WAIT));
                    send(pod.uid(), advice.build());
                    if (pod.running()) {
                        waiting.merge(pod.namespace(), 1, Integer::sum);
                    }
                });
        waitingByNamespace = waiting;
    }

    /** Returns the pods whose wrapped command has not stepped aside. */
    Stream<PodFact> wrappedPods() {
        return wrapped.stream().flatMap(uid -> facts.pod(uid).stream());
    }

    Map<String, Integer> waitingByNamespace() {
        return waitingByNamespace;
    }
}

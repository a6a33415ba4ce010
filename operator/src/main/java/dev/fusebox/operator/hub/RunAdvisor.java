package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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

    /** By UID, whether a command is aside only until a restart. An agent may report before the watch shows its pod. */
    private final Map<String, Boolean> aside = new HashMap<>();

    /** By UID, because these too may come before their pods. */
    private final Map<String, RankReport> rankReports = new HashMap<>();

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
            addRankReport(pod.uid());
            markIfAside(pod.uid());
        }
    }

    void attached(AgentHello hello) {
        sent.remove(hello.getMember());
        reported(hello.getMember(), hello.getSupervisors());
    }

    void reported(String uid, SupervisorReports reports) {
        RankReport.of(reports.getReportsList())
                .filter(report -> !report.equals(rankReports.put(uid, report)))
                .ifPresent(report -> {
                    addRankReport(uid);
                    effects.accept(new HubEffect.RankReported(uid, Optional.of(report)));
                });
        if (reports.getSteppedAside()) {
            if (aside.putIfAbsent(uid, reports.getAsideUntilRestart()) == null) {
                markIfAside(uid);
            }
        } else if (reports.getReportsCount() > 0 && aside.remove(uid, true) && facts.supervisedAgain(uid)) {
            // The agent has dropped its advice.
            sent.remove(uid);
            wrapped.add(uid);
            addRankReport(uid);
            groups.commandChanged(uid);
        }
    }

    private void addRankReport(String uid) {
        RankReport report = rankReports.get(uid);
        if (report != null && facts.command(uid, command -> command.with(report))) {
            groups.commandChanged(uid);
        }
    }

    private void markIfAside(String uid) {
        Boolean untilRestart = aside.get(uid);
        if (untilRestart != null && wrapped.remove(uid) && facts.steppedAside(uid, untilRestart)) {
            groups.commandChanged(uid);
        }
    }

    void rulesRead(String uid, RunRules rules) {
        if (facts.command(uid, command -> command.with(rules))) {
            groups.commandChanged(uid);
        }
    }

    void forget(String uid) {
        wrapped.remove(uid);
        aside.remove(uid);
        sent.remove(uid);
        if (rankReports.remove(uid) != null) {
            effects.accept(new HubEffect.RankReported(uid, Optional.empty()));
        }
    }

    void send(String uid, RunAdvice advice) {
        if (agentStates.isAttached(uid) && !advice.equals(sent.put(uid, advice))) {
            String reason =
                    advice.getReason().substring(0, Math.min(advice.getReason().length(), MAX_REASON_LENGTH));
            effects.accept(new HubEffect.Send(new AgentPush(
                    uid,
                    OperatorMessage.newBuilder()
                            .setAdvice(advice.toBuilder().setReason(reason))
                            .build())));
        }
    }

    /**
     * Advises the commands without a group. A follower knows no groups, and advises none. When a command has outlived its
     * group, it keeps its advice for as long as it runs.
     */
    void tick(boolean leading, long nowNanos) {
        Map<String, Integer> waiting = new HashMap<>();
        wrapped.stream()
                .filter(uid -> leading)
                .flatMap(uid -> facts.pod(uid).stream())
                .filter(pod -> pod.live()
                        && !agentStates.supervisors(pod.uid()).isAnyRunning()
                        && groups.of(pod.uid()).stream()
                                .noneMatch(group -> group.spec().selects(pod)))
                .forEach(pod -> {
                    RunAdvice.Builder advice = RunAdvice.newBuilder();
                    pod.command()
                            .rules()
                            .noGroup()
                            .ifPresent(none -> advice.setReason(none.why())
                                    .setAction(
                                            none.stepsAside(nowNanos)
                                                    ? RunAdvice.Action.STEP_ASIDE
                                                    : RunAdvice.Action.WAIT));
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

package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodDiagnosis.Kind;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WorkloadGap;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a group's pods and workload mean for its protection. Where pods differ, the least protected one counts.
 *
 * @param weakest the pod for which the rules allow least
 * @param node the node of that pod; empty if the operator does not watch nodes
 * @param pods the number of pods with an agent, or of all if none has one
 * @param minMembers the fewest members with which an epoch forms, which is 1 for a single replica
 * @param nodes the number of nodes, with one for each pod that has none yet
 * @param graceSeconds the shortest grace period of a pod
 * @param devicesUnwatched whether a container with devices can crash without a burn
 */
record SetUp(
        PodFact weakest,
        Optional<NodeFact> node,
        boolean hasWorkers,
        int pods,
        int minMembers,
        int nodes,
        Spare spare,
        Wrapping wrapping,
        List<String> containers,
        Reported reported,
        Evictions evictions,
        Placement placement,
        long graceSeconds,
        boolean devicesUnwatched,
        boolean oldAgents,
        List<WorkloadGap> gaps) {

    private static final int MAX_CONTAINERS = 8;

    /** Which commands run under fusebox-run. */
    enum Wrapping {
        ALL,
        SOME,
        NONE,
        /** No pod has an agent. */
        NO_AGENT
    }

    /** What the group can lose, and still have minMembers. */
    enum Spare {
        NOTHING,
        POD,
        NODE
    }

    /** Reads a group that has a selected pod. Linear in its pods. */
    static SetUp of(GroupSpec spec, GroupState state, ProtectionTracker.Surroundings around) {
        ClusterFacts facts = around.facts();
        AgentStates agents = around.agents();
        List<PodFact> members =
                state.selected().stream().filter(PodFact::injected).toList();
        List<PodFact> pods = members.isEmpty() ? state.selected() : members;
        PodFact weakest = pods.stream()
                .max(Comparator.<PodFact>comparingInt(pod -> obstacles(pod, facts.node(pod.node())))
                        .thenComparingLong(
                                pod -> -pod.command().rules().newPod().evictionsLeft()))
                .orElseThrow();
        Map<String, Long> byNode = pods.stream()
                .collect(Collectors.groupingBy(
                        pod -> pod.node().isEmpty() ? pod.uid() : pod.node(), Collectors.counting()));
        return new SetUp(
                weakest,
                facts.nodes().isEmpty()
                        ? Optional.empty()
                        : facts.node(weakest.node()).or(SetUp::anyWorker),
                facts.nodes().stream().anyMatch(node -> !node.controlPlane()),
                pods.size(),
                state.minMembers(),
                byNode.size(),
                spare(pods.size() - state.minMembers(), Collections.max(byNode.values())),
                members.isEmpty() ? Wrapping.NO_AGENT : wrapping(members, agents, state.key()),
                pods.stream()
                        .map(pod -> pod.command().options().container())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .limit(MAX_CONTAINERS)
                        .toList(),
                Reported.of(pods, agents, state.key()),
                Evictions.of(around.budgets(), pods, spec.groupReadiness()),
                pods.stream()
                        .map(pod -> pod.command().rules().newPod().placement())
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                pods.stream()
                        .mapToLong(pod -> pod.command().gracePeriodSeconds())
                        .min()
                        .orElseThrow(),
                pods.stream().anyMatch(SetUp::hasUnwatchedDevices),
                pods.stream().map(PodFact::uid).anyMatch(agents::predatesHardLeases),
                around.gaps());
    }

    boolean has(WorkloadGap.Kind kind) {
        return gaps.stream().anyMatch(gap -> gap.kind() == kind);
    }

    /** Returns whether some command runs under fusebox-run, which remediation.replace needs. */
    boolean isSupervised() {
        return wrapping == Wrapping.ALL || wrapping == Wrapping.SOME;
    }

    /** Returns whether the commands are meant to run for ever. */
    boolean isServer() {
        return !weakest.containers().mayFinish();
    }

    /** Returns whether these are servers in a hand-written group, whose members outlive each other. */
    boolean isClusteredService(GroupSpec spec) {
        return !spec.controllerRanks()
                && isServer()
                && !isSupervised()
                && !spec.remediation().replace();
    }

    /** The weights follow the number of repairs that each obstacle blocks. */
    private static int obstacles(PodFact pod, Optional<NodeFact> node) {
        return (pod.excluded() || node.filter(NodeFact::excluded).isPresent() ? 8 : 0)
                + (pod.owner().present() ? 0 : 4)
                + (node.filter(NodeFact::controlPlane).isPresent() ? 2 : 0)
                + (pod.restartsInPlace() ? 0 : 1);
    }

    /** Stands for the node of a pod that is not scheduled yet. */
    private static Optional<NodeFact> anyWorker() {
        return Optional.of(new NodeFact(
                "",
                "",
                "",
                ConditionStatus.TRUE,
                false,
                false,
                false,
                false,
                false,
                "",
                "",
                Set.of(),
                NodeFact.Closure.NONE));
    }

    private static Spare spare(int pods, long onFullestNode) {
        if (pods <= 0) {
            return Spare.NOTHING;
        }
        return pods >= onFullestNode ? Spare.NODE : Spare.POD;
    }

    /** A script may call fusebox-run, which then shows only in the agent's reports, and in each pod at another time. */
    private static Wrapping wrapping(List<PodFact> members, AgentStates agents, String group) {
        if (members.stream()
                .anyMatch(pod -> pod.command().aside() || pod.command().rules().watchedOnly())) {
            return Wrapping.NONE;
        }
        Predicate<PodFact> named = pod -> pod.command().supervised();
        Predicate<PodFact> reported =
                pod -> agents.supervisors(pod.uid()).of(group).findAny().isPresent();
        if (members.stream().noneMatch(named)) {
            return members.stream().anyMatch(reported) ? Wrapping.ALL : Wrapping.NONE;
        }
        return members.stream().allMatch(named.or(reported)) ? Wrapping.ALL : Wrapping.SOME;
    }

    private static boolean hasUnwatchedDevices(PodFact pod) {
        return pod.diagnosis(Kind.DEVICES_NOT_WRAPPED).isPresent()
                || pod.diagnosis(Kind.DEVICES_NOT_WATCHED).isPresent();
    }
}

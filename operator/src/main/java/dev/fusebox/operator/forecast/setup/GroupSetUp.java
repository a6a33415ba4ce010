package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.Restarts;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The facts about a group's pods and workload that decide how well Fusebox can protect the job: whether the commands
 * run under a supervisor, how the pods are spread over nodes, whether they can be evicted, and so on.
 * {@link JobForecaster} predicts from them what each kind of fault would do. Where pods differ, the least protected one
 * counts, so that the forecast holds whichever pod fails.
 *
 * @param weakest the pod for which the fewest repairs are allowed, and among equals the one whose workload survives the
 *     fewest evictions; the forecast assumes that this one fails
 * @param node the node of the weakest pod; empty if the operator does not watch nodes
 * @param hasWorkers whether the cluster has a node outside the control plane; if not, the rules allow repairs of pods
 *     on the control plane's nodes
 * @param pods the number of pods with an agent, or of all pods if none has one
 * @param minMembers the fewest members with which the group can run, which is 1 for a single replica
 * @param nodes the number of nodes that the pods run on; each unscheduled pod counts as one more
 * @param restarts when the workload lets Fusebox start the commands again
 * @param containers the names of the containers whose commands {@code fusebox-run} wraps, for the status
 * @param evictions what the PodDisruptionBudgets would answer to an eviction
 * @param placement how closely the most restricted pod's replacement is tied to the old node
 * @param limits the workload's own limit on failures, and its back-off
 * @param graceSeconds the shortest termination grace period among the pods
 * @param devicesUnwatched whether a container with devices, such as GPUs, can crash without Fusebox restarting the job
 * @param gaps the settings of the workload that defeat the protection, such as a template that names its node
 */
public record GroupSetUp(
        PodFact weakest,
        Optional<NodeFact> node,
        boolean hasWorkers,
        int pods,
        int minMembers,
        int nodes,
        Spare spare,
        Wrapping wrapping,
        Restarts restarts,
        List<String> containers,
        PodReports reports,
        Evictions evictions,
        Placement placement,
        OwnLimits limits,
        long graceSeconds,
        boolean devicesUnwatched,
        List<WorkloadGap> gaps) {

    /** The most names of containers that the status lists. */
    private static final int MAX_CONTAINERS = 8;

    /** How many of the pods run their command under a supervisor. */
    public enum Wrapping {
        ALL,
        SOME,
        NONE,
        /** No pod has an agent. */
        NO_AGENT
    }

    /** The most that the group can lose and still have {@code minMembers}: nothing, any one pod, or any one node. */
    public enum Spare {
        NOTHING,
        POD,
        NODE
    }

    /** Reads the facts of a group, which must have at least one pod. Linear in its pods. */
    public static GroupSetUp of(GroupSpec spec, GroupState state, Surroundings around) {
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
        Restarts restarts = Restarts.of(state.selected(), state.minMembers(), agents, state.key());
        return new GroupSetUp(
                weakest,
                facts.nodes().isEmpty()
                        ? Optional.empty()
                        : facts.node(weakest.node()).or(GroupSetUp::anyWorker),
                facts.nodes().stream().anyMatch(node -> !node.controlPlane()),
                pods.size(),
                state.minMembers(),
                byNode.size(),
                spare(pods.size() - state.minMembers(), Collections.max(byNode.values())),
                members.isEmpty() ? Wrapping.NO_AGENT : wrapping(members, restarts, agents, state.key()),
                restarts,
                pods.stream()
                        .map(pod -> pod.command().options().container())
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .sorted()
                        .limit(MAX_CONTAINERS)
                        .toList(),
                PodReports.of(pods, agents, state.key()),
                Evictions.of(around.budgets(), pods, spec.groupReadiness()),
                pods.stream()
                        .map(pod -> pod.command().rules().newPod().placement())
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                OwnLimits.of(pods),
                pods.stream()
                        .mapToLong(pod -> pod.command().gracePeriodSeconds())
                        .min()
                        .orElseThrow(),
                pods.stream().anyMatch(GroupSetUp::hasUnwatchedDevices),
                around.gaps());
    }

    public boolean has(WorkloadGap.Kind kind) {
        return gaps.stream().anyMatch(gap -> gap.kind() == kind);
    }

    /** Returns whether some command runs under fusebox-run. */
    public boolean isSupervised() {
        return wrapping == Wrapping.ALL || wrapping == Wrapping.SOME;
    }

    /** Returns whether remediation.replace would apply to the pods. */
    public boolean isReplaceable(GroupSpec spec) {
        return isSupervised() || spec.recreatesReplicaOf(weakest);
    }

    /**
     * Scores how much keeps Fusebox from repairing the pod. An obstacle that blocks more kinds of repair outweighs all
     * that block fewer: an opt-out from repairs, then no controller, then a control plane's node, then no restart in
     * place.
     */
    private static int obstacles(PodFact pod, Optional<NodeFact> node) {
        return (pod.excluded() || node.filter(NodeFact::excluded).isPresent() ? 8 : 0)
                + (pod.owner().present() ? 0 : 4)
                + (node.filter(NodeFact::controlPlane).isPresent() ? 2 : 0)
                + (pod.restartsInPlace() ? 0 : 1);
    }

    /** Returns a healthy worker node, which stands in for the node of a pod that is not scheduled yet. */
    private static Optional<NodeFact> anyWorker() {
        return Optional.of(NodeFact.healthyWorker("", NodeStanding.NONE));
    }

    private static Spare spare(int pods, long onFullestNode) {
        if (pods <= 0) {
            return Spare.NOTHING;
        }
        return pods >= onFullestNode ? Spare.NODE : Spare.POD;
    }

    /**
     * Finds out which commands are wrapped. When {@code fusebox-run} has stepped aside in some pod (it lets the command
     * run as without Fusebox), or Fusebox only watches the workload, none counts as wrapped, because
     * the job would not be restarted.
     *
     * <p>When a script calls {@code fusebox-run}, the pod's spec does not show it, and each pod reports it at another
     * time. So if no spec names it, one pod's report counts for all.
     */
    private static Wrapping wrapping(List<PodFact> members, Restarts restarts, AgentStates agents, String group) {
        if (restarts == Restarts.NONE
                || members.stream()
                        .anyMatch(pod ->
                                pod.command().aside() || pod.command().rules().watchedOnly())) {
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

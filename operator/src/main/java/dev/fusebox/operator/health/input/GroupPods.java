package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.PodUids;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pods of a FailureGroup at one moment, sorted into the sets that the operator's rules work with. It also says how
 * many members the group needs to begin an epoch.
 *
 * @param all the pods that concern the group, including terminating and finished ones
 * @param byUid the same pods, by UID
 * @param selected the pods that the selector matches and that are neither terminating nor finished, sorted by name
 * @param candidates the selected pods that could be members, which takes an agent and an IP address
 * @param minMembers the fewest members with which an epoch forms; it is lower than the spec's value for a single
 *     replica, and for some jobs whose pods finish one by one
 * @param wanted the replicas that the pods' StatefulSets and Deployments want; empty for other owners
 */
public record GroupPods(
        Collection<PodFact> all,
        Map<String, PodFact> byUid,
        List<PodFact> selected,
        List<PodFact> candidates,
        int minMembers,
        OptionalInt wanted) {
    public static GroupPods of(Collection<PodFact> all, GroupSpec spec, AgentStates agentStates, OptionalInt wanted) {
        List<PodFact> selected = all.stream()
                .filter(pod -> stays(pod, spec))
                .map(agentStates::addressed)
                .sorted(Comparator.comparing(PodFact::name))
                .toList();
        List<PodFact> candidates = selected.stream()
                .filter(mayBeMember(all, spec, agentStates))
                .filter(pod -> pod.injected() && !pod.address().isEmpty())
                .toList();
        return new GroupPods(
                all,
                all.stream().collect(Collectors.toMap(PodFact::uid, pod -> pod)),
                selected,
                candidates,
                isSingleReplica(selected, spec, agentStates, wanted) ? 1 : minMembers(all, spec),
                wanted);
    }

    /**
     * Returns whether a workload's only replica may form an epoch alone, although the default {@code minMembers} is 2.
     * It needs an epoch because the agent checks the application's health only in one. When the spec sets another
     * {@code minMembers}, that value applies. When the pod's command runs under a supervisor, which starts it with each
     * epoch, the pod may not form one alone, because a distributed job must not start with too few pods.
     */
    private static boolean isSingleReplica(
            List<PodFact> selected, GroupSpec spec, AgentStates agentStates, OptionalInt wanted) {
        return wanted.equals(OptionalInt.of(1))
                && spec.minMembers() == GroupSpec.DEFAULT_MIN_MEMBERS
                && selected.stream()
                        .noneMatch(pod -> agentStates.supervisors(pod.uid()).supervise(pod, spec.key()));
    }

    /**
     * Returns a filter that keeps supervised and unsupervised commands from sharing an epoch. The supervisor normally
     * gives a command its number in the job (its rank). Where Fusebox cannot help, it "steps aside", and the command
     * runs with a rank of its own, which need not fit the epoch's.
     *
     * <p>When some pods have stepped aside, they stay out while any supervised command runs. Otherwise the supervised
     * pods stay out, because they are about to step aside too. When no pod has stepped aside yet, only those stay out
     * that will: the supervised pods of a kind of workload whose commands Fusebox never restarts, such as a TFJob.
     */
    private static Predicate<PodFact> mayBeMember(Collection<PodFact> all, GroupSpec spec, AgentStates agentStates) {
        if (all.stream().noneMatch(pod -> pod.command().aside() && !pod.finished() && spec.selects(pod))) {
            return pod -> !(pod.command().supervised() && pod.command().rules().watchedOnly());
        }
        return all.stream().anyMatch(pod -> agentStates.supervisors(pod.uid()).isRunning(spec.key()))
                ? pod -> !pod.command().aside()
                : pod -> !pod.command().supervised();
    }

    /**
     * Returns the number of members that an epoch needs. A group that the operator has created for a labelled workload
     * has {@code controllerRanks}, and the workload's size as its {@code minMembers}. When none of its commands runs
     * under {@code fusebox-run}, its pods can finish one by one. Those that have succeeded are then subtracted, because
     * they will not come back.
     */
    private static int minMembers(Collection<PodFact> all, GroupSpec spec) {
        if (!spec.controllerRanks()
                || all.stream().anyMatch(pod -> pod.live() && pod.command().supervised())) {
            return spec.minMembers();
        }
        return (int) Math.max(
                1,
                spec.minMembers() - all.stream().filter(PodFact::hasSucceeded).count());
    }

    /** Returns whether the pod exists, is live and is selected by the spec. */
    public static boolean stays(@Nullable PodFact pod, GroupSpec spec) {
        return pod != null && pod.live() && spec.selects(pod);
    }

    /** Returns whether no pod is meant to run: there is none, or all wait in a queue such as Kueue's. */
    public boolean isIdle() {
        return selected.stream().allMatch(pod -> pod.diagnosis(Kind.GATED).isPresent());
    }

    /**
     * Returns the UIDs of the pods that Fusebox must not restart: they or their nodes have opted out, or their
     * controller does it.
     */
    public Set<String> withoutRestart(Predicate<String> isExcludedNode) {
        return PodUids.uids(all.stream()
                .filter(pod -> pod.excluded()
                        || isExcludedNode.test(pod.node())
                        || pod.owner().restartsItsOwnGroup())
                .toList());
    }

    /** Returns the spec's pods that ended because their command needs an agent that they lack. */
    public List<PodFact> failedToStart(GroupSpec spec) {
        return all.stream()
                .filter(pod -> pod.failedToStart() && spec.selects(pod))
                .toList();
    }
}

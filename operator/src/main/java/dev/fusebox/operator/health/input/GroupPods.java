package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodDiagnosis.Kind;
import dev.fusebox.operator.roster.PodFact;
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
 * many members the group needs to begin an epoch, its attempt to run.
 *
 * @param all the pods that concern the group, including terminating and finished ones
 * @param byUid the same pods, by UID
 * @param selected the pods that the selector matches and that are neither terminating nor finished, sorted by name
 * @param candidates the selected pods that could be members, which takes a Fusebox agent and an IP address
 * @param minMembers the fewest members with which an epoch forms; it can be lower than the spec's value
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
     * Returns whether a workload's only replica may form an epoch alone, which it needs because application checks
     * begin only with an epoch. A pod under {@code fusebox-run} may not, because a job must not start with too few
     * ranks.
     */
    private static boolean isSingleReplica(
            List<PodFact> selected, GroupSpec spec, AgentStates agentStates, OptionalInt wanted) {
        return wanted.equals(OptionalInt.of(1))
                && spec.minMembers() == GroupSpec.DEFAULT_MIN_MEMBERS
                && selected.stream()
                        .noneMatch(pod -> agentStates.supervisors(pod.uid()).supervise(pod, spec.key()));
    }

    /**
     * Returns a filter that keeps two kinds of commands out of one epoch: those that {@code fusebox-run} supervises,
     * and those that have stepped aside, which run without it and so have ranks of their own. While any supervised
     * command runs, the pods that have stepped aside stay out; otherwise the supervised pods do. When no pod has
     * stepped aside, only the supervised pods of a workload that Fusebox merely watches stay out.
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
     * Returns the number of members that an epoch needs. When a group that a label has created only watches its pods,
     * without {@code fusebox-run}, the pods that have succeeded are subtracted, because they will not come back.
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

    /** Returns the UIDs of the pods that Fusebox must not restart: they have opted out, or their controller does it. */
    public Set<String> withoutRestart() {
        return PodUids.uids(all.stream()
                .filter(pod -> pod.excluded() || pod.owner().restartsItsOwnGroup())
                .toList());
    }

    /** Returns the spec's pods that ended because their command needs an agent that they lack. */
    public List<PodFact> failedToStart(GroupSpec spec) {
        return all.stream()
                .filter(pod -> pod.failedToStart() && spec.selects(pod))
                .toList();
    }
}

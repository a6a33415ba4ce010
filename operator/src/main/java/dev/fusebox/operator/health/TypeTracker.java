package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.IgnoredSettings;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.Fuse;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Keeps a group's {@link GroupType} while its pods come and go, and gives the spec as it applies to that type, and
 * to commands under {@code fusebox-run}. A group without pods keeps its last type. Not thread-safe.
 */
final class TypeTracker {
    private final AgentStates agents;
    private final JobSize size = new JobSize();

    private GroupSpec stored;
    private GroupSpec typed;
    private Optional<GroupType> type;
    private boolean supervised;
    private int jobPods;
    private boolean controllerRestarts;

    /** Continues from the type in the group's status, if it has one. Only a group with supervisors stores a fence. */
    TypeTracker(GroupSpec spec, RestoredStatus status, AgentStates agents) {
        this.agents = agents;
        this.stored = spec;
        this.type = status.type();
        this.supervised =
                status.fence().isPresent() && type.filter(GroupType::isJob).isPresent();
        this.typed = applied();
    }

    void spec(GroupSpec newer) {
        stored = newer;
        typed = applied();
    }

    void statedSize(OptionalInt pods) {
        size.stated(pods);
    }

    /**
     * Finds the type from the group's pods. Those that have finished count only when no other is left.
     *
     * @param members the UIDs of the latest epoch's members
     */
    void update(Collection<PodFact> all, Fuse fuse, Set<String> members) {
        List<PodFact> selected = all.stream().filter(stored::selects).toList();
        List<PodFact> unfinished =
                selected.stream().filter(pod -> !pod.finished()).toList();
        List<PodFact> pods = unfinished.isEmpty() ? selected : unfinished;
        if (!pods.isEmpty()) {
            controllerRestarts = pods.stream().allMatch(pod -> pod.owner().restartsItsOwnGroup());
            findType(pods, fuse);
        }
        jobPods = supervised && !stored.minMembersIsChosen() ? size.update(selected, members) : 0;
        typed = applied();
    }

    private void findType(List<PodFact> pods, Fuse fuse) {
        Predicate<PodFact> hasSupervisor = pod -> agents.supervisors(pod.uid()).supervise(pod, stored.key());
        boolean staysAJob = typed.isJob() && mayHideSupervisors(pods, fuse);
        supervised = (supervised && staysAJob) || pods.stream().anyMatch(hasSupervisor);
        if (!staysAJob) {
            type = Optional.of(GroupType.of(stored, pods, hasSupervisor));
        }
    }

    private GroupSpec applied() {
        GroupSpec ofType = stored.forType(type);
        return supervised ? ofType.forSupervisedJob(jobPods) : ofType;
    }

    /**
     * When a script calls {@code fusebox-run}, only a pod's agent shows it. So a job stays one until it is intact and
     * every agent is connected, because it would otherwise become a service with each new set of pods, and each new
     * leader of the operator.
     */
    private boolean mayHideSupervisors(List<PodFact> pods, Fuse fuse) {
        return fuse != Fuse.INTACT || pods.stream().anyMatch(pod -> pod.injected() && !agents.isAttached(pod.uid()));
    }

    /** Returns the spec as the user wrote it. */
    GroupSpec stored() {
        return stored;
    }

    GroupSpec spec() {
        return typed;
    }

    List<IgnoredSettings> ignored() {
        return type.map(known -> IgnoredSettings.of(stored, known, controllerRestarts))
                .orElse(List.of());
    }
}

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

/**
 * Keeps a group's {@link GroupType} while its pods come and go, and gives the spec as it applies to that type. A
 * group without pods keeps its last type. Not thread-safe.
 */
final class TypeTracker {
    private final AgentStates agents;

    private GroupSpec stored;
    private GroupSpec typed;
    private boolean controllerRestarts;

    /** Continues from the type in the group's status, if it has one. */
    TypeTracker(GroupSpec spec, Optional<GroupType> type, AgentStates agents) {
        this.agents = agents;
        this.stored = spec;
        this.typed = spec.forType(type);
    }

    void spec(GroupSpec newer) {
        stored = newer;
        typed = newer.forType(typed.type());
    }

    /** Finds the type from the group's pods. Those that have finished count only when no other is left. */
    void update(Collection<PodFact> all, Fuse fuse) {
        List<PodFact> selected = all.stream().filter(stored::selects).toList();
        List<PodFact> unfinished =
                selected.stream().filter(pod -> !pod.finished()).toList();
        List<PodFact> pods = unfinished.isEmpty() ? selected : unfinished;
        if (pods.isEmpty()) {
            return;
        }
        controllerRestarts = pods.stream().allMatch(pod -> pod.owner().restartsItsOwnGroup());
        if (typed.isJob() && mayHideSupervisors(pods, fuse)) {
            return;
        }
        Optional<GroupType> type = Optional.of(
                GroupType.of(stored, pods, pod -> agents.supervisors(pod.uid()).supervise(pod, stored.key())));
        if (!type.equals(typed.type())) {
            typed = stored.forType(type);
        }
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
        return typed.type()
                .map(type -> IgnoredSettings.of(stored, type, controllerRestarts))
                .orElse(List.of());
    }
}

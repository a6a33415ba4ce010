package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports the groups that are incomplete because the group or the operator is full. Not thread-safe, except for {@link #needed}. */
final class SizeLimits {
    /** UIDs of existing pods whose agent was refused and has not attached since. */
    private final Set<String> refused = new HashSet<>();

    private int maxAgents;
    private volatile Map<String, String> needed = Map.of();

    /** Records that the pod's agent was refused because {@code limit} agents are attached. */
    void refused(String uid, int limit) {
        refused.add(uid);
        maxAgents = limit;
    }

    /** Forgets a refusal, because the agent attached or its pod is gone. */
    void forget(String uid) {
        refused.remove(uid);
    }

    /** Lists the agents that a job needs, but only while any agent is refused. */
    void listNeeded(Collection<ManagedGroup> groups, Stream<PodFact> waiting) {
        Map<String, String> byUid = new HashMap<>();
        if (!refused.isEmpty()) {
            waiting.forEach(pod -> byUid.put(pod.uid(), pod.namespace() + "/"));
            groups.forEach(group ->
                    group.podUids().forEach(uid -> byUid.put(uid, group.spec().key())));
        }
        needed = Collections.unmodifiableMap(byUid);
    }

    Map<String, String> needed() {
        return needed;
    }

    void clear() {
        refused.clear();
    }

    /** Returns the stall to report on the group; empty if no limit affects it. */
    Optional<Stall> stall(GroupState group) {
        if (group.selected().size() > GroupSpec.MAX_MEMBERS) {
            return Optional.of(new Stall(
                    Stall.Kind.TOO_MANY_MEMBERS,
                    "The selector matches more than the " + GroupSpec.MAX_MEMBERS
                            + " pods that a group can have, so the others are not watched."
                            + " Narrow the selector, or split the group."));
        }
        List<String> names = group.selected().stream()
                .filter(pod -> refused.contains(pod.uid()))
                .map(PodFact::name)
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Stall(
                Stall.Kind.AGENT_LIMIT_REACHED,
                "The operator has reached its limit of " + maxAgents + " agents and refuses those of "
                        + NameList.of(names) + ", which keep trying. Raise the chart's resources.limits.memory:"
                        + " each 384Mi allows 5000 agents."));
    }
}

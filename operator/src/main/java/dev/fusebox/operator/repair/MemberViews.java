package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.Startup;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the other members for the repair of each suspect, and times the wait for them. Not thread-safe. */
final class MemberViews {
    /** By the suspect's UID. */
    private Map<String, Since> othersAway = Map.of();

    /** Returns the view of each suspect, by its UID. */
    Map<String, Members> update(GroupState state, Collection<PodFact> suspects, ClusterView cluster) {
        Availability availability = state.availability();
        Set<String> away = availability.startups().entrySet().stream()
                .filter(member -> member.getValue().phase() != Startup.Phase.FAILS_CHECK)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        boolean podIsMissing = availability.wanted().isPresent()
                ? state.selected().size() < availability.wanted().getAsInt()
                : !state.unreplaced().isEmpty();
        boolean anyWorks = !suspects.isEmpty() && state.healthy() > 0;
        long nowNanos = cluster.now().nanos();
        Map<String, Since> before = othersAway;
        othersAway = new HashMap<>();
        Map<String, Members> views = new HashMap<>();
        for (PodFact pod : suspects) {
            Since since = before.getOrDefault(pod.uid(), new Since());
            othersAway.put(pod.uid(), since);
            // A job under fusebox-run needs all its members, so a failed one keeps nothing going.
            boolean needed = !cluster.isSupervised(pod, state.key());
            since.update(needed && (podIsMissing || away.size() > (away.contains(pod.uid()) ? 1 : 0)), nowNanos);
            OptionalLong seconds = since.startNanos().isPresent()
                    ? OptionalLong.of(since.length(nowNanos).toSeconds())
                    : OptionalLong.empty();
            views.put(pod.uid(), new Members(availability.of(pod.uid()), seconds, needed && anyWorks));
        }
        return views;
    }
}

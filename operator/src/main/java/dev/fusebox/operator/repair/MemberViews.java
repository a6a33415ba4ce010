package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates.Connection;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Describes the other members for the repair of each suspect, and times the waits for them. Not thread-safe. */
final class MemberViews {
    /** By pod UID. An entry lasts until its pod is healthy or starts again, so a restart of the agent prolongs no wait. */
    private final Map<String, Waits> failures = new HashMap<>();

    private static final class Waits {
        final int restarts;
        final long sinceNanos;
        long updatedNanos;
        long otherAwayNanos;

        Waits(int restarts, long nowNanos) {
            this.restarts = restarts;
            this.sinceNanos = nowNanos;
            this.updatedNanos = nowNanos;
        }
    }

    /** Lets the other failed members wait for the one that was just repaired. */
    void onRepair() {
        failures.values().forEach(waits -> waits.otherAwayNanos = 0);
    }

    boolean isEmpty() {
        return failures.isEmpty();
    }

    /** Returns the view of each suspect, by its UID. */
    Map<String, Members> update(GroupState state, Map<PodFact, Evidence> suspects, ClusterView cluster) {
        if (suspects.isEmpty() && failures.isEmpty()) {
            return Map.of();
        }
        Availability availability = state.availability();
        forgetEndedFailures(state, state.healthyMembers());
        Set<String> well = well(state, suspects, cluster);
        Set<String> away = state.selected().stream()
                .filter(pod ->
                        isAway(availability.of(pod.uid())) || cluster.stale().contains(pod.node()))
                .map(PodFact::uid)
                .collect(Collectors.toSet());
        int size = availability.wanted().orElse(state.selected().size() + availability.unreplaced());
        boolean podIsMissing =
                state.selected().size() < size || !state.unreplaced().isEmpty();
        long nowNanos = cluster.now().nanos();
        Map<String, Members> views = new HashMap<>();
        for (PodFact pod : suspects.keySet()) {
            Waits waits = failures.computeIfAbsent(
                    pod.uid(), uid -> new Waits(pod.containers().restarts(), nowNanos));
            // A job under fusebox-run needs all its members, so a failed one keeps nothing going.
            boolean service = !cluster.isSupervised(pod, state.key());
            boolean otherAway = service && (podIsMissing || away.size() > (away.contains(pod.uid()) ? 1 : 0));
            waits.otherAwayNanos += otherAway ? nowNanos - waits.updatedNanos : 0;
            waits.updatedNanos = nowNanos;
            boolean slow = cluster.hears(pod)
                    && cluster.agents().supervisors(pod.uid()).answersLate();
            int othersWell = well.size() - (well.contains(pod.uid()) ? 1 : 0);
            views.put(
                    pod.uid(),
                    new Members(
                            availability.of(pod.uid()),
                            otherAway
                                    ? OptionalLong.of(TimeUnit.NANOSECONDS.toSeconds(waits.otherAwayNanos))
                                    : OptionalLong.empty(),
                            service && othersWell > 0 ? cluster.now().secondsSince(waits.sinceNanos) : 0,
                            service && slow && othersWell <= size / 2));
        }
        return views;
    }

    /** A member can be well outside an epoch, because none begins while too many others fail. Its case then stays open. */
    private static Set<String> well(GroupState state, Map<PodFact, Evidence> suspects, ClusterView cluster) {
        Set<String> unreachable = state.cases().stream()
                .filter(open -> open.is(VerdictKind.UNREACHABLE))
                .map(Case::uid)
                .collect(Collectors.toCollection(HashSet::new));
        suspects.forEach((pod, evidence) -> {
            if (evidence.probes().reached()) {
                unreachable.remove(pod.uid());
            }
        });
        return state.selected().stream()
                .filter(cluster::hears)
                .map(PodFact::uid)
                .filter(uid -> state.availability().of(uid).equals(Startup.DONE) && !unreachable.contains(uid))
                .filter(uid -> cluster.agents()
                        .connection(uid)
                        .filter(Connection::applicationFailed)
                        .isEmpty())
                .collect(Collectors.toSet());
    }

    private void forgetEndedFailures(GroupState state, Set<String> healthy) {
        Map<String, Integer> restarts = state.selected().stream()
                .filter(pod -> !healthy.contains(pod.uid()))
                .collect(Collectors.toMap(PodFact::uid, pod -> pod.containers().restarts()));
        failures.entrySet()
                .removeIf(failure -> failure.getValue().restarts != restarts.getOrDefault(failure.getKey(), -1));
    }

    /** Members that only fail their checks are not away, or two hung ones would wait for each other. */
    private static boolean isAway(Startup startup) {
        return startup.isStarting() || startup.phase() == Startup.Phase.DOWN;
    }
}

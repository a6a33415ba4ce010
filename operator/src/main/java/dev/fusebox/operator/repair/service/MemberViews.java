package dev.fusebox.operator.repair.service;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates.Connection;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tells the rules for repairs how the rest of a group is doing, as one {@link Members} value for each suspect (a member
 * that may need a repair). In a service such as a replicated database, a failed member may only be slow, and the others
 * may need it for their quorum. So the rules delay its repair while a member that the service has had is away, which means
 * starting, down or missing. Such delays have limits, and this class keeps their timers. Not thread-safe.
 */
public final class MemberViews {
    /**
     * The timers of each suspect, by pod UID. They last until the pod is healthy or its container restarts, so that a
     * restart of only the agent does not make a wait begin anew.
     */
    private final Map<String, Waits> failures = new HashMap<>();

    /** A restarted agent needs up to this long to find again that its application answers late. */
    private static final int SLOW_MEMORY_SECONDS = 30;

    private static final class Waits {
        /** The pod's restart count when it became a suspect. */
        final int restarts;

        final long sinceNanos;
        long updatedNanos;
        /** For how long another member has been away, since this failure began or the group's last repair. */
        long otherAwayNanos;

        /** When another member was last away. */
        Optional<Long> awayNanos = Optional.empty();

        Optional<Long> slowNanos = Optional.empty();

        Waits(int restarts, long nowNanos) {
            this.restarts = restarts;
            this.sinceNanos = nowNanos;
            this.updatedNanos = nowNanos;
        }
    }

    /** Restarts the waits of all suspects after a repair, so that they wait for the repaired member to come back. */
    public void onRepair() {
        failures.values().forEach(waits -> waits.otherAwayNanos = 0);
    }

    public boolean isEmpty() {
        return failures.isEmpty();
    }

    /** Advances the timers, and returns the state of the other members for each suspect, by the suspect's UID. */
    public Map<String, Members> update(
            GroupSpec spec, GroupState state, Map<PodFact, Evidence> suspects, ClusterView cluster) {
        if (suspects.isEmpty() && failures.isEmpty()) {
            return Map.of();
        }
        Availability availability = state.availability();
        forgetEndedFailures(state, state.healthyMembers());
        Set<String> well = well(state, suspects, cluster);
        Set<String> present = state.selected().stream()
                .filter(pod ->
                        !isAway(availability.of(pod.uid())) && !cluster.stale().contains(pod.node()))
                .map(PodFact::uid)
                .collect(Collectors.toSet());
        int pods = availability.wanted().orElse(state.selected().size() + availability.unreplaced());
        int members = Math.min(pods, availability.mostHealthy());
        int size = availability.wanted().orElse(members);
        long nowNanos = cluster.now().nanos();
        Map<String, Members> views = new HashMap<>();
        for (PodFact pod : suspects.keySet()) {
            Waits waits = failures.computeIfAbsent(
                    pod.uid(), uid -> new Waits(pod.containers().restartsOfAll(), nowNanos));
            // When the command runs under fusebox-run, its failure has ended all commands. Keeping the member would
            // keep nothing going, so none of the delays applies.
            boolean mayServe = !cluster.isSupervised(pod, state.key());
            int othersPresent = present.size() - (present.contains(pod.uid()) ? 1 : 0);
            // When the suspect has needed the other member for its own start, it passes its check soon after that
            // member's return. So the absence counts until the check has had its time.
            waits.awayNanos = othersPresent + 1 < members || !state.unreplaced().isEmpty()
                    ? Optional.of(nowNanos)
                    : waits.awayNanos.filter(
                            at -> nowNanos - at < spec.checkWindow().toNanos());
            boolean otherAway = mayServe && waits.awayNanos.isPresent();
            waits.otherAwayNanos += otherAway ? nowNanos - waits.updatedNanos : 0;
            waits.updatedNanos = nowNanos;
            waits.slowNanos = cluster.answersLate(pod)
                    ? Optional.of(nowNanos)
                    : waits.slowNanos.filter(at -> cluster.now().secondsSince(at) < SLOW_MEMORY_SECONDS);
            int othersWell = well.size() - (well.contains(pod.uid()) ? 1 : 0);

            views.put(
                    pod.uid(),
                    new Members(
                            availability.of(pod.uid()),
                            otherAway
                                    ? OptionalLong.of(TimeUnit.NANOSECONDS.toSeconds(waits.otherAwayNanos))
                                    : OptionalLong.empty(),
                            mayServe && othersWell > 0 ? cluster.now().secondsSince(waits.sinceNanos) : 0,
                            mayServe && waits.slowNanos.isPresent(),
                            othersWell <= size / 2,
                            !availability.unproven().contains(pod.uid())));
        }
        return views;
    }

    /**
     * Returns the UIDs of the members that work now: they have started, reach the operator, report no failure, and are
     * not unreachable for their peers. A member can work although the record of its failure ({@link Case}) is still
     * open: while too many others fail, the group cannot form again, and so the record of a member that has recovered
     * is not closed.
     */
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

    /** Drops the timers of the pods that are healthy, are gone, or have restarted. */
    private void forgetEndedFailures(GroupState state, Set<String> healthy) {
        Map<String, Integer> restarts = state.selected().stream()
                .filter(pod -> !healthy.contains(pod.uid()))
                .collect(Collectors.toMap(PodFact::uid, pod -> pod.containers().restartsOfAll()));
        failures.entrySet()
                .removeIf(failure -> failure.getValue().restarts != restarts.getOrDefault(failure.getKey(), -1));
    }

    /**
     * Returns whether a member is starting, is down, or is not known to work. A member that only fails its application check is not away, because
     * two hung members would otherwise wait for each other.
     */
    private static boolean isAway(Startup startup) {
        return startup.isStarting()
                || startup.phase() == Startup.Phase.DOWN
                || startup.phase() == Startup.Phase.UNCHECKED;
    }
}

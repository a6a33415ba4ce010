package dev.fusebox.operator.health.service;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.rules.Startup;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out which of a group's pods are still starting, and how many pods the group lacks since a failure. The group's
 * condition Ready and the rules for repairing failed pods use the result, so that a pod does not count as healthy
 * before it works.
 *
 * <p>The tracker remembers a failure until the group has as many healthy members as it should. Without that memory, the
 * eviction of a failed pod would look like a scale-down, and its replacement like a scale-up. It learns of most
 * failures from incidents. A check is a health check that the pod's agent runs against the application. Not
 * thread-safe; time is an argument.
 */
public final class AvailabilityTracker {
    /** When a failed pod has gone, its controller creates the replacement within this time. */
    private static final int REPLACEMENT_SECONDS = 10;

    private final AgentStates agents;

    private final ServedMembers served = new ServedMembers();
    private Map<String, MemberStart> starts = Map.of();
    /** Whether a member has failed since the group last had all its pods healthy. */
    private boolean afterFailure;
    /**
     * Whether the stored status showed a failure, and this leader of the operator has yet to read how many replicas are
     * wanted.
     */
    private boolean inheritedFailure;
    /** The epoch of the newest incident that was caused by a pod; 0 for none. */
    private long lastIncident;

    /** For how long the group has had fewer pods than {@link #size}, although none terminates. */
    private final Since smaller = new Since();

    /** The number of pods that the group should get back to after a failure; otherwise, the number that it has. */
    private int size;

    /**
     * The most pods that have been ready at once. A recovery waits for no more than these to be ready, because some
     * services keep their standby members unready. When a new leader inherits a pod's failure, the earlier number is
     * unknown, so there is no such limit.
     */
    private int mostReady;

    /**
     * Continues from a stored status.
     *
     * @param degraded whether its condition Ready was False because something was wrong, and not only because pods were
     *     starting as planned
     * @param incidents its incidents, newest first
     */
    public AvailabilityTracker(AgentStates agents, boolean degraded, List<Incident> incidents) {
        this.agents = agents;
        this.lastIncident = newestFailure(incidents);
        this.afterFailure = degraded;
        this.inheritedFailure = degraded;
        this.mostReady = degraded && lastIncident > 0 ? Integer.MAX_VALUE : 0;
    }

    /**
     * Returns the group's availability.
     *
     * @param well the UIDs of the members that take part in the epoch, and have not been declared failed
     * @param incidents newest first
     * @param unreplaced the terminating pods whose replacements the group lacks
     * @param lost whether the kubelet of the named node has stopped renewing the node's Lease
     */
    public Availability update(
            Evaluation now,
            GroupSpec spec,
            Set<String> well,
            List<Incident> incidents,
            List<PodFact> unreplaced,
            Predicate<String> lost) {
        List<PodFact> selected = now.pods().selected();
        OptionalInt wanted = now.pods().wanted();
        int ready = (int) selected.stream()
                .filter(pod -> pod.ready() == ConditionStatus.TRUE)
                .count();
        mostReady = Math.max(mostReady, ready);
        afterFailure |= trackStarts(now, spec) || newestFailure(incidents) > lastIncident;
        lastIncident = newestFailure(incidents);

        // While fewer pods are ready than before the failure, a pod without a check is starting until it is ready.
        boolean recovers = afterFailure && ready < mostReady;
        // Fewer pods exist than are wanted, as when a StatefulSet creates each only once the last is ready.
        boolean oneByOne = selected.size() < Math.min(wanted.orElse(0), spec.minMembers());
        boolean checkPasses =
                selected.stream().anyMatch(pod -> agents.supervisors(pod.uid()).checksPassed());
        Map<String, Startup> startups = new HashMap<>();
        starts.forEach((uid, start) -> {
            // An agent runs its checks only from the pod's first epoch on. So when the group has a check, or its pods
            // are created one by one, the pod's readiness must show the end of its start. When the application has
            // passed a check or is connected to its agent, readiness is not awaited outside a recovery, because the
            // application may itself be waiting for the group.
            boolean unchecked = oneByOne || spec.application().isPresent();
            boolean awaitsReadiness = recovers || (unchecked && !agents.applicationHealthy(uid));
            PodFact pod = Objects.requireNonNull(now.byUid().get(uid));
            Startup startup = start.update(
                    pod, checks(uid, spec, checkPasses), awaitsReadiness, lost.test(pod.node()), now.nowNanos());
            boolean unready = spec.isService()
                    && pod.ready() == ConditionStatus.FALSE
                    && pod.containers().start().lostReadiness();
            startups.put(
                    uid, unready && startup.equals(Startup.DONE) ? new Startup(Startup.Phase.UNREADY, false) : startup);
        });
        startups.values().removeIf(Startup.DONE::equals);
        // When a starting or terminating pod loses its node, no incident records it, so the failure is noted here.
        afterFailure |= Stream.concat(
                        selected.stream().filter(pod -> startups.containsKey(pod.uid())), unreplaced.stream())
                .anyMatch(pod -> lost.test(pod.node()));

        // When a restarted agent finds a failing check outside an epoch, no incident records that either.
        afterFailure |= startups.values().stream().anyMatch(startup -> startup.phase() == Startup.Phase.FAILS_CHECK);
        // A new leader of the operator does not know at first how many pods there should be, and drops the stored
        // failure if all existing pods are healthy. So the failure is restored once it has read that number.
        afterFailure |= inheritedFailure && wanted.isPresent();
        inheritedFailure &= wanted.isEmpty();

        List<PodFact> failedLeft = failedPodsLeft(now.pods(), spec, incidents);
        // The group should have the wanted replicas. When these are unknown, it should keep its earlier size until
        // a failed pod's replacement can have come. A StatefulSet also wants back each failed pod below its highest
        // live ordinal.
        boolean terminates = now.pods().all().stream().anyMatch(pod -> isTerminating(pod, spec));
        smaller.update(!terminates && selected.size() < size, now.nowNanos());
        boolean hasShrunk = smaller.hasLasted(REPLACEMENT_SECONDS, now.nowNanos());
        int before = size == 0 ? selected.size() + failedLeft.size() : size;
        int expected = Math.max(
                wanted.orElse(hasShrunk ? selected.size() : before),
                selected.size() + RankOrder.gaps(failedLeft, selected).size());
        Set<String> healthy =
                well.stream().filter(uid -> !startups.containsKey(uid)).collect(Collectors.toSet());
        Set<String> uids = selected.stream().map(PodFact::uid).collect(Collectors.toSet());
        served.update(uids, healthy, wanted, now.nowNanos());
        afterFailure &= healthy.size() < Math.max(expected, selected.size());
        size = afterFailure ? Math.max(expected, selected.size()) : selected.size();
        return new Availability(
                startups, wanted, afterFailure, size - selected.size(), served.most(), served.unproven(uids));
    }

    /**
     * Keeps a {@link MemberStart} for each pod whose start is tracked. Returns whether any of those pods has crashed.
     */
    private boolean trackStarts(Evaluation now, GroupSpec spec) {
        Map<String, MemberStart> before = starts;
        starts = new LinkedHashMap<>();
        boolean crash = false;
        for (PodFact pod : now.pods().selected()) {
            // The supervisor starts its application only once the group has begun an epoch, so the group must not wait
            // for that start. Such a pod counts as starting only while the kubelet reruns all its containers (a restart
            // in place).
            boolean supervised = agents.supervisors(pod.uid()).supervise(pod, spec.key());
            if (pod.injected() && (!supervised || isRestartingInPlace(pod))) {
                MemberStart start = Optional.ofNullable(before.get(pod.uid()))
                        .orElseGet(() -> new MemberStart(pod, now.nowNanos(), now.wall()));
                start.patience(spec.remediation().patienceSeconds());
                starts.put(pod.uid(), start);
                crash |= start.showsCrash(pod);
            }
        }
        return crash;
    }

    private static boolean isRestartingInPlace(PodFact pod) {
        return pod.containers().start().stage() == Stage.PREPARING
                && pod.containers().terminated();
    }

    /** Collects what the pod's agent says about its checks, and how long the agent needs to find that one fails. */
    private MemberStart.Checks checks(String uid, GroupSpec spec, boolean passesElsewhere) {
        ReportedSupervisors reported = agents.supervisors(uid);
        return new MemberStart.Checks(
                agents.connection(uid).filter(AgentStates.Connection::attached).map(AgentStates.Connection::sinceNanos),
                reported.checksPassed(),
                reported.checksPending(),
                agents.applicationFailed(uid),
                reported.lastPass(),
                reported.miss(),
                passesElsewhere,
                spec.checkWindow());
    }

    /**
     * Returns the pods that caused an incident and are still terminating. When the wanted replicas are unknown, these
     * pods are the only sign that the group lacks a replacement.
     */
    private static List<PodFact> failedPodsLeft(GroupPods pods, GroupSpec spec, List<Incident> incidents) {
        return incidents.stream()
                .flatMap(incident -> incident.failedPods().stream())
                .distinct()
                .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                .filter(pod -> isTerminating(pod, spec))
                .toList();
    }

    private static boolean isTerminating(PodFact pod, GroupSpec spec) {
        return pod.ending() && !pod.finished() && spec.selects(pod);
    }

    /**
     * Returns the epoch of the newest incident that a pod caused and that was not withdrawn as a planned stop of the
     * whole job; 0 if there is none.
     */
    private static long newestFailure(List<Incident> incidents) {
        return incidents.stream()
                .filter(incident ->
                        !incident.withdrawn() && !incident.failedPods().isEmpty())
                .mapToLong(Incident::epoch)
                .findFirst()
                .orElse(0);
    }

    /** Returns the reason for the condition Stalled if a member's start has taken too long. */
    public Optional<Stall> stall(long nowNanos) {
        return starts.values().stream()
                .flatMap(start -> start.overdue(nowNanos).stream())
                .findFirst()
                .map(message -> new Stall(Stall.Kind.MEMBERS_CANNOT_START, message));
    }
}

package dev.fusebox.operator.health.start;

import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.ContainerStart.Stage;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RankOrder;
import dev.fusebox.operator.rules.Startup;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the starts of a group's members, and remembers a failure until the group has made up for it. Without that
 * memory, the eviction of a failed pod would look like a scale-down, and its replacement like a scale-up. Not
 * thread-safe; time is an argument.
 */
public final class AvailabilityTracker {
    /** Time for an agent to report the result of a check. */
    private static final Duration REPORT = Duration.ofSeconds(2);

    private final AgentStates agents;

    private Map<String, MemberStart> starts = Map.of();
    private boolean afterFailure;
    private boolean inheritedFailure;
    private long lastIncident;

    /** The most pods that the group has had since the failure. */
    private int size;

    /** The most pods that have been ready at once. Some services keep their standby members unready. */
    private int mostReady;

    /**
     * Continues from a stored status.
     *
     * @param degraded whether its condition Ready was False for another reason than a planned start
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
     * @param well the UIDs of the members that take part in the epoch without a verdict against them
     * @param incidents newest first
     * @param unreplaced the terminating pods whose replacements the group lacks
     * @param lost whether the node of that name is silent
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
        afterFailure |= follow(now, spec) || newestFailure(incidents) > lastIncident;
        lastIncident = newestFailure(incidents);

        boolean recovers = afterFailure && ready < mostReady;
        boolean oneByOne = selected.size() < Math.min(wanted.orElse(0), spec.minMembers());
        Map<String, Startup> startups = new HashMap<>();
        starts.forEach((uid, start) -> {
            // A pod has no check before its first epoch. If it holds a lifeline, it may wait for the group.
            boolean unchecked = oneByOne || spec.application().isPresent();
            boolean awaitsReadiness = recovers || (unchecked && !agents.applicationHealthy(uid));
            PodFact pod = Objects.requireNonNull(now.byUid().get(uid));
            startups.put(
                    uid, start.update(pod, checks(uid, spec), awaitsReadiness, lost.test(pod.node()), now.nowNanos()));
        });
        startups.values().removeIf(Startup.DONE::equals);
        // A pod that is starting or terminating loses its node without an incident.
        afterFailure |= Stream.concat(
                        selected.stream().filter(pod -> startups.containsKey(pod.uid())), unreplaced.stream())
                .anyMatch(pod -> lost.test(pod.node()));

        // An agent that has restarted finds a failed check outside an epoch, and so without an incident too.
        afterFailure |= startups.values().stream().anyMatch(startup -> startup.phase() == Startup.Phase.FAILS_CHECK);
        // A new leader may find all pods healthy before it has read how many there should be.
        afterFailure |= inheritedFailure && wanted.isPresent();
        inheritedFailure &= wanted.isEmpty();

        List<PodFact> failedLeft = failedPodsLeft(now.pods(), spec, incidents);
        int before = size == 0 ? selected.size() + failedLeft.size() : size;
        int expected = Math.max(
                wanted.orElse(failedLeft.isEmpty() ? selected.size() : before),
                selected.size() + RankOrder.gaps(failedLeft, selected).size());
        long healthy = well.stream().filter(uid -> !startups.containsKey(uid)).count();
        afterFailure &= healthy < Math.max(expected, selected.size());
        size = afterFailure ? Math.max(expected, selected.size()) : selected.size();
        return new Availability(startups, wanted, afterFailure, size - selected.size());
    }

    /** Keeps a record for each pod that has a start of its own. Returns whether one shows a crash. */
    private boolean follow(Evaluation now, GroupSpec spec) {
        Map<String, MemberStart> before = starts;
        starts = new LinkedHashMap<>();
        boolean crash = false;
        for (PodFact pod : now.pods().selected()) {
            // A command under fusebox-run starts only with its epoch, so the group must not wait for that start.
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

    private MemberStart.Checks checks(String uid, GroupSpec spec) {
        ReportedSupervisors reported = agents.supervisors(uid);
        long windowMilliseconds = spec.application()
                .map(check -> ((long) check.getPeriodMilliseconds() + check.getTimeoutMilliseconds())
                        * check.getFailureThreshold())
                .orElse(0L);
        return new MemberStart.Checks(
                agents.connection(uid).filter(AgentStates.Connection::attached).map(AgentStates.Connection::sinceNanos),
                reported.checksPassed(),
                reported.checksPending(),
                agents.applicationFailed(uid),
                reported.lastPass(),
                REPORT.plusMillis(windowMilliseconds));
    }

    /** If the owner's wish is unknown, a failed pod counts for as long as it terminates. */
    private static List<PodFact> failedPodsLeft(GroupPods pods, GroupSpec spec, List<Incident> incidents) {
        return incidents.stream()
                .flatMap(incident -> incident.blamedPods().stream())
                .distinct()
                .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                .filter(pod -> pod.ending() && !pod.finished() && spec.selects(pod))
                .toList();
    }

    private static long newestFailure(List<Incident> incidents) {
        return incidents.stream()
                .filter(incident ->
                        !incident.withdrawn() && !incident.blamedPods().isEmpty())
                .mapToLong(Incident::epoch)
                .findFirst()
                .orElse(0);
    }

    /** Returns the stall for the first member whose start has taken too long. */
    public Optional<Stall> stall(long nowNanos) {
        return starts.values().stream()
                .flatMap(start -> start.overdue(nowNanos).stream())
                .findFirst()
                .map(message -> new Stall(Stall.Kind.MEMBERS_CANNOT_START, message));
    }
}

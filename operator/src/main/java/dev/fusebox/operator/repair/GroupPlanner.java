package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.recovery.RepairResults;
import dev.fusebox.operator.health.recovery.Replacement;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import dev.fusebox.operator.rules.Startup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans the repairs of one group. The rules get little from its memory: when a failure began, how large the group was
 * then, since when a pod has been silent, and when a storm ended.
 */
public final class GroupPlanner {
    private static final int MAX_DONE = 10;

    /** By pod UID. Nodes come first, so that an evicted pod's replacement does not land on the same node. */
    private final Map<String, Candidate> onNodes = new TreeMap<>();

    private final Map<String, Candidate> onPods = new TreeMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final Map<String, List<String>> probers = new TreeMap<>();
    private final MemberViews views = new MemberViews();
    private final SilentPods silent = new SilentPods();
    /** What has become of the recovery table's replacements at the last review. */
    private Optional<Removal> refused = Optional.empty();

    private boolean underWay;

    /** The most pods that the group has had during the current failures. */
    private int largestSize;

    private Optional<Long> stormNanos = Optional.empty();
    private Optional<RepairHistory> history = Optional.empty();
    private Retry historyRetry = new Retry();
    private boolean historyFails;
    private List<Reason> against = List.of();
    private List<RemediationView.Done> done = List.of();

    /**
     * The patience begins anew when the application starts, when it fails, and when its start loses its protection. An
     * agent that says nothing, as during its restart, has not taken its report back.
     */
    private record Failure(int restarts, SelfReport own, boolean starting, long sinceNanos) {
        Failure followedBy(Failure now) {
            boolean fails = now.own == SelfReport.FAILED && own != SelfReport.FAILED;
            boolean anew = now.restarts > restarts || fails || (starting && !now.starting);
            SelfReport latest = now.own == SelfReport.NOTHING && !anew ? own : now.own;
            return new Failure(now.restarts, latest, now.starting, anew ? now.sinceNanos : sinceNanos);
        }
    }

    /** Takes the history from the group's status. */
    public void historyRead(Optional<RepairHistory> stored) {
        if (!stored.equals(history)) {
            history = stored;
            historyRetry = new Retry();
            historyFails = false;
        }
    }

    /** Returns, by the UID of each suspect, the members that shall probe it. */
    public Map<String, List<String>> probers() {
        return probers;
    }

    /** Returns whether nothing fails, and no repair is blocked. */
    public boolean isIdle() {
        return failures.isEmpty()
                && against.isEmpty()
                && views.isEmpty()
                && silent.isEmpty()
                && onPods.isEmpty()
                && onNodes.isEmpty()
                && refused.isEmpty();
    }

    void review(RepairPlanner.Group group, ClusterView cluster, Consumer<HealthEvent> events) {
        GroupSpec spec = group.spec();
        Moment now = cluster.now();
        List<PodFact> pods = group.pods().get();
        GroupEvidence found = new GroupEvidence(spec, group.state(), pods, cluster);
        Map<PodFact, Evidence> suspects = new LinkedHashMap<>();
        probers.clear();
        for (PodFact pod : found.suspects) {
            SelfReport own = found.selfReport(pod);
            boolean starting = group.state().availability().of(pod.uid()).phase() == Startup.Phase.PROTECTED;
            Failure failure = new Failure(pod.containers().restarts(), own, starting, now.nanos());
            suspects.put(
                    pod,
                    found.about(
                            pod,
                            failures.merge(pod.uid(), failure, Failure::followedBy)
                                    .sinceNanos()));
            if (own == SelfReport.NOTHING && spec.remediation().mode() != Mode.OBSERVE) {
                probers.put(
                        pod.uid(),
                        found.probersOf(pod).stream().map(PodFact::uid).toList());
            }
        }
        // A restarted agent takes some time to find that its check still fails.
        Set<String> unwell =
                new HashSet<>(group.state().availability().startups().keySet());
        found.suspects.forEach(pod -> unwell.add(pod.uid()));
        failures.keySet().retainAll(unwell);
        silent.update(group, pods, suspects, history, cluster);
        suspects.replaceAll((pod, evidence) -> evidence.with(silent.of(pod, group, cluster)));
        Limits limits = limits(group, suspects, found, cluster);
        if (failures.isEmpty() && silent.isEmpty()) {
            largestSize = 0;
        }
        against = limits.against(spec.remediation());
        Situations situations = new Situations(group, limits, history, cluster);
        Map<String, Members> members = views.update(group.state(), suspects, cluster);
        suspects.forEach((pod, evidence) ->
                situations.addSuspect(pod, evidence, Objects.requireNonNull(members.get(pod.uid()))));
        group.recovery().replacements().forEach(situations::addReplacement);
        update(onNodes, situations.onNodes, now, events);
        update(onPods, situations.onPods, now, events);
        refused = group.recovery()
                .forFailure()
                .filter(order -> !now.leading() || !isComing(order.pod()))
                .map(Replacement::removal);
        underWay = spec.remediation().mode() == Mode.ENFORCE && candidates().anyMatch(Candidate::isUnderWay);
    }

    private boolean isComing(PodFact pod) {
        return Stream.of(onNodes, onPods)
                .flatMap(all -> Stream.ofNullable(all.get(pod.uid())))
                .anyMatch(Candidate::isComing);
    }

    /** Returns what has become of the recovery table's actions. Takes the bad nodes of all groups, by name. */
    public RepairResults results(GroupSpec spec, Map<String, BadNodeMark> badNodes) {
        Map<String, BadNodeMark> own = new TreeMap<>(badNodes);
        own.values().removeIf(mark -> !mark.group().equals(spec.key()));
        return new RepairResults(refused, underWay, history, own);
    }

    private static void update(
            Map<String, Candidate> candidates,
            Map<String, Situation> current,
            Moment now,
            Consumer<HealthEvent> events) {
        current.forEach((uid, situation) -> candidates
                .computeIfAbsent(uid, unused -> new Candidate(situation))
                .update(situation, now.nanos())
                .ifPresent(events));
        candidates.forEach((uid, candidate) -> {
            if (!current.containsKey(uid)) {
                candidate.withdraw();
            }
        });
        candidates.keySet().retainAll(current.keySet());
    }

    private Limits limits(
            RepairPlanner.Group group, Map<PodFact, Evidence> suspects, GroupEvidence found, ClusterView cluster) {
        List<PodFact> members = group.state().selected();
        List<String> nodes = suspects.entrySet().stream()
                .filter(suspect -> found.isUnhealthy(suspect.getKey(), suspect.getValue()))
                .map(suspect -> suspect.getKey().node())
                .toList();
        Set<String> distinct = new HashSet<>(nodes);
        // A node explains the failures on it only if another node has none.
        boolean everywhere = members.stream().allMatch(pod -> pod.node().isEmpty() || distinct.contains(pod.node()));
        int unhealthy = everywhere ? nodes.size() : distinct.size();
        int size = members.size();
        if (group.spec().remediation().forceDelete()) {
            // A storm does not end because its pods terminate, and none begins because the survivors are deleted.
            unhealthy += (int) nodesWithStuckPods(suspects)
                    .filter(node -> !distinct.contains(node))
                    .count();
            largestSize = Math.max(largestSize, size);
            size = Math.max(largestSize, group.spec().minMembers());
        }
        if (unhealthy > group.spec().remediation().maxUnhealthy().of(size)) {
            stormNanos = Optional.of(cluster.now().nanos());
        }
        long calmSeconds = stormNanos.map(cluster.now()::secondsSince).orElse(Long.MAX_VALUE);
        long attached = found.others.stream()
                .map(PodFact::uid)
                .filter(cluster.agents()::isAttached)
                .count();
        return new Limits(size, unhealthy, calmSeconds, found.others.size(), (int) attached, cluster.figures());
    }

    private static Stream<String> nodesWithStuckPods(Map<PodFact, Evidence> suspects) {
        return suspects.entrySet().stream()
                .filter(suspect -> suspect.getValue().lease().isStale()
                        && suspect.getValue().isUnhealthy())
                .map(Map.Entry::getKey)
                .filter(PodFact::ending)
                .map(PodFact::node)
                .distinct();
    }

    /** Returns at most one job. */
    Optional<Job> next(GroupSpec spec, Moment now) {
        if (history.filter(stored -> stored.equals(stored.current(spec, now.wall())))
                        .isEmpty()
                && historyRetry.isDue(now.nanos())) {
            return Optional.of(new Job.UpdateHistory(spec));
        }
        return candidates()
                .flatMap(candidate -> candidate.job(now.nanos()).stream())
                .findFirst();
    }

    void historyUpdated(Result result, Moment now) {
        historyRetry.attempted(now.nanos());
        historyFails = result.equals(Result.blocked(Reason.LEDGER_UNKNOWN));
    }

    void ended(Job.Repair job, Result result, long incident, Moment now) {
        Situation planned = job.situation();
        String uid = planned.pod().uid();
        Optional.ofNullable((planned.onNode() ? onNodes : onPods).get(uid))
                .ifPresent(candidate -> candidate.ended(job, result, now.nanos()));
        if (result.equals(Result.DONE) && !planned.onNode()) {
            views.onRepair();
        }
        if (!result.outcome().isEmpty()) {
            String note = planned instanceof ReplacementSituation replacement
                            && replacement.removal().isMove()
                    ? "Node " + planned.pod().node() + " was closed to new pods: " + planned.why() + "."
                    : "";
            RemediationView.Done last = new RemediationView.Done(
                    uid, incident, planned.action().name(), result.outcome(), now.wall(), note);
            done = Stream.concat(Stream.of(last), done.stream()).limit(MAX_DONE).toList();
        }
    }

    Optional<RepairHistory> history() {
        return history;
    }

    /** Returns what the status shows, without a stall. */
    RemediationView view(GroupSpec spec, boolean lacksAllRights, Instant wall) {
        List<Reason> reasons = new ArrayList<>();
        if (historyFails) {
            reasons.add(Reason.LEDGER_UNKNOWN);
        }
        history.flatMap(stored -> stored.current(spec, wall).againstBudget(spec.remediation(), wall))
                .ifPresent(reasons::add);
        if (lacksAllRights) {
            reasons.add(Reason.RIGHTS_MISSING);
        }
        Set<String> abandoned = onPods.values().stream()
                .filter(Candidate::isAbandoned)
                .map(candidate -> candidate.shown().podUid())
                .collect(Collectors.toSet());
        return new RemediationView(
                spec.remediation(),
                candidates().map(Candidate::shown).toList(),
                abandoned,
                Stalls.NONE,
                against,
                reasons,
                done,
                candidates().anyMatch(Candidate::isDue));
    }

    /**
     * Returns a wanted repair that has been blocked for too long. That of a pod comes first. Once a pod terminates, the
     * group no longer depends on the repair of its node.
     */
    Optional<Decision> blockedForLong(Moment now) {
        return Stream.concat(onPods.values().stream(), onNodes.values().stream().filter(Candidate::isForLivePod))
                .flatMap(candidate -> candidate.blockedForLong(now.nanos()).stream())
                .findFirst();
    }

    private Stream<Candidate> candidates() {
        return Stream.concat(onNodes.values().stream(), onPods.values().stream());
    }
}

package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.job.recovery.RepairResults;
import dev.fusebox.operator.health.job.recovery.Replacement;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.repair.replica.ReplicaTurns;
import dev.fusebox.operator.repair.service.MemberViews;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Lease;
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
 * Plans the repairs of one FailureGroup. A repair is an action on a failed member's pod or node, such as an eviction or
 * a taint.
 *
 * <p>Each review starts from the present state. It finds the suspects, which are the members that may need a repair,
 * and gathers the evidence about them. It adds the replacements of pods that the rules for a job's recovery (the
 * recovery table) have ordered. Each possible action becomes a {@link Candidate}, which asks the package {@code rules}
 * whether it is allowed. The {@link RepairPlanner} then fetches the allowed ones, one at a time.
 *
 * <p>Past repairs, called the history, are stored in {@code status.repairs}. What the rules get from this class's own
 * memory is lost at a change of leader: when a failure began, how large the group was then, since when a pod has been
 * silent, and when the last storm ended, in which more than {@code maxUnhealthy} members failed. Not thread-safe.
 */
public final class GroupPlanner {
    /** How many finished actions are kept for the status. */
    private static final int MAX_DONE = 10;

    /**
     * The possible actions on nodes, by the UID of the failed pod. They are carried out before those on pods, so that
     * an evicted pod's replacement does not land on the same node.
     */
    private final Map<String, Candidate> onNodes = new TreeMap<>();

    private final Map<String, Candidate> onPods = new TreeMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final Map<String, List<String>> probers = new TreeMap<>();
    private final MemberViews views = new MemberViews();
    private final SilentPods silent = new SilentPods();
    private SuspectEvidence lastFound = SuspectEvidence.NONE;
    /**
     * The replacement of a pod that was ordered after the job's program failed, if the last review found it refused.
     */
    private Optional<Removal> refused = Optional.empty();

    /** Whether a repair is being made, or has only an obstacle that passes by itself. */
    private boolean underWay;

    /** The most pods that the group has had during the current failures. */
    private int largestSize;

    /** When more than {@code maxUnhealthy} members were last seen to fail. */
    private Optional<Long> stormNanos = Optional.empty();

    private Optional<RepairHistory> history = Optional.empty();
    private Retry historyRetry = new Retry();
    private boolean historyFails;
    /** What blocks the repairs of all failed members, such as a storm. */
    private List<Reason> blockingLimits = List.of();

    private List<RemediationView.Done> done = List.of();

    /**
     * Dates a suspect's failure, from which it has {@code patienceSeconds} to recover by itself. That time begins anew
     * when its container restarts, when its agent begins to report a failure, and when it stops counting as starting.
     * When the agent says nothing, as during its own restart, its last report stands, so that repeating it does not
     * renew the time. The time of a silent pod also begins anew when its node renews a stale Lease or its agent
     * reconnects, because after a cut these can be back before the peers reach the pod, and before the pod is ready.
     *
     * @param own what the pod's own agent says about the application
     * @param starting whether the pod is protected from repairs, because init containers run or its startup probe has
     *     time
     * @param lease the last known state of its node's Lease
     * @param attached whether its agent is connected to the operator
     * @param sinceNanos from when peer probes count
     * @param patienceNanos from when the time to recover counts
     */
    private record Failure(
            int restarts,
            SelfReport own,
            boolean starting,
            Lease lease,
            boolean attached,
            long sinceNanos,
            long patienceNanos) {
        Failure followedBy(Failure now) {
            boolean fails = now.own == SelfReport.FAILED && own != SelfReport.FAILED;
            boolean isBack = now.own == SelfReport.NOTHING
                    && ((lease.isStale() && now.lease == Lease.FRESH) || (now.attached && !attached));
            boolean anew = now.restarts > restarts || fails || (starting && !now.starting);
            SelfReport latest = now.own == SelfReport.NOTHING && !anew ? own : now.own;
            Lease known = now.lease == Lease.UNKNOWN ? lease : now.lease;
            return new Failure(
                    now.restarts,
                    latest,
                    now.starting,
                    known,
                    now.attached,
                    anew ? now.sinceNanos : sinceNanos,
                    anew || isBack ? now.patienceNanos : patienceNanos);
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

    /** Returns, by the UID of each suspect, the members that shall send it peer probes to see whether it answers. */
    public Map<String, List<String>> probers() {
        return probers;
    }

    /** Returns whether nothing fails and no repair is pending or blocked, so that this planner needs no review. */
    public boolean isIdle() {
        return failures.isEmpty()
                && probers.isEmpty()
                && blockingLimits.isEmpty()
                && views.isEmpty()
                && silent.isEmpty()
                && onPods.isEmpty()
                && onNodes.isEmpty()
                && refused.isEmpty();
    }

    /** Brings the candidates up to date with the group's present state, and emits events about lasting obstacles. */
    void review(RepairPlanner.Group group, ClusterView cluster, ReplicaTurns turns, Consumer<HealthEvent> events) {
        GroupSpec spec = group.spec();
        Moment now = cluster.now();
        List<PodFact> pods = group.pods().get();
        GroupEvidence found = new GroupEvidence(spec, group.state(), pods, history, cluster);
        Map<PodFact, Evidence> suspects = new LinkedHashMap<>();
        probers.clear();
        // These probes show whether the link between the members of a pair is broken.
        found.withoutPeers.forEach(pod -> probers.put(
                pod.uid(), found.probersOf(pod).stream().map(PodFact::uid).toList()));
        for (PodFact pod : found.suspects) {
            SelfReport own = found.selfReport(pod);
            boolean starting = group.state().availability().of(pod.uid()).phase() == Startup.Phase.PROTECTED;
            Failure seen = new Failure(
                    pod.containers().restartsOfAll(),
                    own,
                    starting,
                    cluster.lease(pod.node()),
                    cluster.agents().isAttached(pod.uid()),
                    now.nanos(),
                    now.nanos());
            Failure failure = failures.merge(pod.uid(), seen, Failure::followedBy);
            suspects.put(pod, found.about(pod, failure.sinceNanos(), failure.patienceNanos()));
            // The rules need peer probes only when the pod's own agent reports nothing, and mode Observe repairs
            // nothing.
            if (own == SelfReport.NOTHING && spec.remediation().mode() != Mode.OBSERVE) {
                probers.put(
                        pod.uid(),
                        found.probersOf(pod).stream().map(PodFact::uid).toList());
            }
        }
        // When a member is no suspect but counts as starting, its failure is remembered, because a restarted agent
        // needs some time to find that its application check still fails.
        Set<String> unwell =
                new HashSet<>(group.state().availability().startups().keySet());
        found.suspects.forEach(pod -> unwell.add(pod.uid()));
        failures.keySet().retainAll(unwell);
        silent.update(group, pods, suspects, history, cluster);
        suspects.replaceAll((pod, evidence) -> evidence.with(silent.of(pod, group, cluster)));
        lastFound = SuspectEvidence.of(suspects, found);
        Limits limits = limits(group, suspects, found, cluster);
        if (failures.isEmpty() && silent.isEmpty()) {
            largestSize = 0;
        }
        blockingLimits = limits.against(spec.remediation());
        Situations situations = new Situations(group, limits, history, cluster);
        Map<String, Members> members = views.update(spec, group.state(), suspects, cluster);
        if (!group.state().remediation().hasOldAgents()) {
            suspects.forEach((pod, evidence) ->
                    situations.addSuspect(pod, evidence, Objects.requireNonNull(members.get(pod.uid()))));
            group.recovery().replacements().forEach(order -> situations.addReplacement(order, turns));
        }
        update(onNodes, situations.onNodes, now, events);
        update(onPods, situations.onPods, now, events);
        // When this operator does not lead, it makes no repairs, so the order also counts as refused.
        refused = group.recovery()
                .forFailure()
                .filter(order -> !now.leading() || !isComing(order.pod()))
                .map(Replacement::removal);
        underWay = spec.remediation().mode() == Mode.ENFORCE && candidates().anyMatch(Candidate::isUnderWay);
    }

    /** Returns whether an action on the pod or its node is done, or has no obstacle but one that passes by itself. */
    private boolean isComing(PodFact pod) {
        return Stream.of(onNodes, onPods)
                .flatMap(all -> Stream.ofNullable(all.get(pod.uid())))
                .anyMatch(Candidate::isComing);
    }

    /**
     * Returns what has become of the recovery table's orders, as input for its next decision.
     *
     * @param badNodes by name, the nodes that are tainted because a pod of any group kept failing there
     */
    public RepairResults results(Map<String, BadNodeMark> badNodes) {
        return new RepairResults(refused, underWay, history, badNodes);
    }

    /** Updates the candidates from the current situations, and withdraws those that are no longer called for. */
    private static void update(
            Map<String, Candidate> candidates,
            Map<String, Situation> current,
            Moment now,
            Consumer<HealthEvent> events) {
        current.forEach((uid, situation) -> candidates
                .computeIfAbsent(uid, _ -> new Candidate(situation))
                .update(situation, now.nanos())
                .ifPresent(events));
        candidates.forEach((uid, candidate) -> {
            if (!current.containsKey(uid)) {
                candidate.withdraw();
            }
        });
        candidates.keySet().retainAll(current.keySet());
    }

    /**
     * Counts the failed members and the connected agents, by which the rules stop repairs when too much fails at once.
     */
    private Limits limits(
            RepairPlanner.Group group, Map<PodFact, Evidence> suspects, GroupEvidence found, ClusterView cluster) {
        List<PodFact> members = group.state().selected();
        List<String> nodes = suspects.entrySet().stream()
                .filter(suspect -> found.isUnhealthy(suspect.getKey(), suspect.getValue()))
                .map(suspect -> suspect.getKey().node())
                .toList();
        Set<String> distinct = new HashSet<>(nodes);
        // Failed members on one node count as one failure, because the node explains them. When every node of the group
        // has a failed member, no node explains anything, and each member counts.
        boolean everywhere = members.stream().allMatch(pod -> pod.node().isEmpty() || distinct.contains(pod.node()));
        int unhealthy = everywhere ? nodes.size() : distinct.size();
        int size = members.size();
        if (group.spec().remediation().forceDelete()) {
            // Under forceDelete, pods that terminate on silent nodes still count, because a storm would otherwise end
            // when its pods are evicted. The group also keeps its earlier size, because a storm would otherwise begin
            // when a controller deletes the survivors.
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

    /** Returns the nodes that do not renew their Lease, and on which a failed pod is terminating. */
    private static Stream<String> nodesWithStuckPods(Map<PodFact, Evidence> suspects) {
        return suspects.entrySet().stream()
                .filter(suspect -> suspect.getValue().lease().isStale()
                        && suspect.getValue().isUnhealthy())
                .map(Map.Entry::getKey)
                .filter(PodFact::ending)
                .map(PodFact::node)
                .distinct();
    }

    /**
     * Returns the group's next piece of work for the repair worker. When the stored history is missing or out of date,
     * as after a person has reset the budget, its update comes first, because the budget of repairs is counted from it.
     */
    Optional<Task> next(GroupSpec spec, Moment now) {
        if (history.filter(stored -> stored.equals(stored.current(spec, now.wall())))
                        .isEmpty()
                && historyRetry.isDue(now.nanos())) {
            return Optional.of(new Task.UpdateHistory(spec));
        }
        return candidates()
                .flatMap(candidate -> candidate.task(now.nanos()).stream())
                .findFirst();
    }

    void historyUpdated(Result result, Moment now) {
        historyRetry.attempted(now.nanos());
        historyFails = result.equals(Result.blocked(Reason.LEDGER_UNKNOWN));
    }

    /**
     * Records how the worker's attempt at a repair has ended.
     *
     * @param incident the number of the epoch whose failure the repair belongs to
     */
    void ended(Task.Repair task, Result result, long incident, Moment now) {
        Situation planned = task.situation();
        String uid = planned.pod().uid();
        Optional.ofNullable((planned.onNode() ? onNodes : onPods).get(uid))
                .ifPresent(candidate -> candidate.ended(task, result, now.nanos()));
        if (result.equals(Result.DONE) && !planned.onNode()) {
            views.onRepair();
        }
        if (!result.outcome().isEmpty()) {
            String note = planned instanceof ReplacementSituation replacement ? aboutNode(replacement) : "";
            RemediationView.Done last = new RemediationView.Done(
                    uid, incident, planned.action().name(), result.outcome(), now.wall(), note);
            done = Stream.concat(Stream.of(last), done.stream()).limit(MAX_DONE).toList();
        }
    }

    private static String aboutNode(ReplacementSituation done) {
        Removal removal = done.removal();
        String what = removal.isMove() ? " was closed to new pods: " : " was avoided: ";
        return removal.isMove() || removal.ground().isForPace()
                ? "Node " + done.pod().node() + what + done.why() + "."
                : "";
    }

    SuspectEvidence suspects() {
        return lastFound;
    }

    Optional<RepairHistory> history() {
        return history;
    }

    /** Returns what the status shows about repairs. The caller adds the reasons for the condition Stalled. */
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
                blockingLimits,
                reasons,
                done,
                candidates().anyMatch(Candidate::isDue));
    }

    /**
     * Returns a repair that has been blocked for so long that the group needs a person, preferring that of a pod. When
     * the failed pod already terminates, a blocked repair of its node does not count, because the group no longer
     * depends on it.
     */
    Optional<Decision> blockedForLong(Moment now) {
        return needed().flatMap(candidate -> candidate.blockedForLong(now.nanos()).stream())
                .findFirst();
    }

    /** Returns whether only a used-up maxActions keeps a failed member from its repair. */
    boolean awaitsBudget() {
        return needed().anyMatch(Candidate::awaitsBudget);
    }

    private Stream<Candidate> needed() {
        return Stream.concat(onPods.values().stream(), onNodes.values().stream().filter(Candidate::isForLivePod));
    }

    private Stream<Candidate> candidates() {
        return Stream.concat(onNodes.values().stream(), onPods.values().stream());
    }
}

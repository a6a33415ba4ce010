package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.forecast.ProtectionTracker;
import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.repair.GroupPlanner;
import dev.fusebox.operator.repair.RepairPlanner;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All state of one FailureGroup object. Dropping the instance forgets the group; a new object of the same name gets a
 * new instance. Not thread-safe, except for {@link #published}, {@link #latest} and {@link #lifelessPauses}.
 */
final class ManagedGroup {
    /** The short timers of an epoch have all run out after this time without a change. */
    private static final long SETTLED_NANOS = 20_000_000_000L;

    /** The pause after a burn has run out after this time. */
    private static final long STILL_NANOS = 2_000_000_000L;

    private final GroupController controller;
    private final ProgressTracker progress = new ProgressTracker();
    private final GroupPlanner planner = new GroupPlanner();
    private final ProtectionTracker protection = new ProtectionTracker();
    private final StatusDebounce debounce = new StatusDebounce();
    private final PodWave wave = new PodWave();
    /** UIDs of the pods that the group selects or once selected, kept until the pods are deleted. */
    private final Set<String> pods = new LinkedHashSet<>();

    private boolean judged;
    private boolean evaluatedSinceJudged;
    private int periodTicks = 1;
    private long changedNanos;
    private long evaluatedNanos;

    /** Restores a group from its status. The subjects of its open cases are tracked along with the selected pods. */
    ManagedGroup(
            GroupSpec spec,
            RestoredStatus stored,
            Collection<PodFact> inNamespace,
            AgentStates agentStates,
            long nowNanos) {
        controller = new GroupController(spec, stored, agentStates, nowNanos);
        stored.cases().stream().map(Case::uid).forEach(pods::add);
        inNamespace.forEach(this::concerns);
    }

    GroupController controller() {
        return controller;
    }

    GroupSpec spec() {
        return controller.spec();
    }

    /** Applies a changed spec and tracks the pods that it selects. */
    void updateSpec(GroupSpec spec, Collection<PodFact> inNamespace) {
        controller.spec(spec);
        inNamespace.forEach(this::concerns);
    }

    /** Goes on with the last valid spec, but without its repairs. */
    void onInvalidSpec() {
        controller.spec(controller.storedSpec().withoutRemediation());
    }

    /** Tracks the pod if the group selects it. Returns whether the pod is tracked. */
    boolean concerns(PodFact pod) {
        if (spec().selects(pod)) {
            pods.add(pod.uid());
        }
        return pods.contains(pod.uid());
    }

    /** Returns a view of the UIDs of the tracked pods. */
    Set<String> podUids() {
        return Collections.unmodifiableSet(pods);
    }

    /** Stores a member's report about the application's progress. Returns whether the status changes. */
    boolean onProgress(String podUid, ProgressReport report, long nowNanos) {
        // A new leader may get the report before the first evaluation.
        boolean member = pods.contains(podUid)
                && state().map(s ->
                                s.selected().stream().anyMatch(pod -> pod.uid().equals(podUid)))
                        .orElse(true);
        if (!member || report.getGroupEpoch().getEpoch() != controller.epoch()) {
            return false;
        }
        controller.progressReported(report, nowNanos);
        boolean forecastChanges = protection.progressReported(report);
        ProgressReport meant = spec().groupReadiness() ? ProgressTracker.ofServer(report) : report;
        return progress.record(podUid, meant, nowNanos) || forecastChanges;
    }

    long lifelessPauses() {
        return progress.lifelessPauses();
    }

    /** Forgets a deleted pod. */
    void podGone(String uid) {
        pods.remove(uid);
    }

    /** Returns the current state of the tracked pods. */
    List<PodFact> pods(ClusterFacts facts) {
        return pods.stream().flatMap(uid -> facts.pod(uid).stream()).toList();
    }

    Optional<GroupState> state() {
        return controller.state();
    }

    /** Returns the input for the repair rules; empty before the first evaluation. */
    Optional<RepairPlanner.Group> forReview(ClusterFacts facts) {
        return state().map(state -> new RepairPlanner.Group(
                spec(),
                state,
                () -> pods(facts),
                controller.fence(),
                controller.recovery().actions(),
                planner));
    }

    PodWave wave() {
        return wave;
    }

    /** Returns the size on which the cost of an evaluation depends. A burnt epoch keeps the members that are gone. */
    int size() {
        return Math.max(pods.size(), controller.memberCount());
    }

    ProtectionTracker protection() {
        return protection;
    }

    GroupPlanner planner() {
        return planner;
    }

    /** Returns the state to write to the status. */
    Optional<GroupState> published() {
        return debounce.published();
    }

    Optional<GroupState> latest() {
        return debounce.latest();
    }

    /**
     * Records that the stored status has no fence, unless a newer state has one that may yet be written. Returns whether
     * an order has waited for that.
     */
    boolean storedWithoutFence() {
        return published().flatMap(GroupState::fence).isEmpty()
                && state().flatMap(GroupState::fence).isEmpty()
                && controller.recovery().storedWithoutFence();
    }

    /** Passes the result of an evaluation to the debounce. Returns whether the status must be written now. */
    boolean publishIfDue(GroupState state, long nowNanos) {
        StatusDebounce.Outcome outcome = debounce.update(state.with(progress.shown(state.life(), nowNanos)), nowNanos);
        evaluatedSinceJudged = true;
        if (outcome != StatusDebounce.Outcome.UNCHANGED) {
            changedNanos = nowNanos;
        }
        if (outcome == StatusDebounce.Outcome.DEFERRED) {
            periodTicks = 1;
        } else if (state.atRest()) {
            periodTicks = TickSchedule.TICKS;
        } else {
            periodTicks = nowNanos - changedNanos >= SETTLED_NANOS ? TickSchedule.TICKS_PER_SECOND : 1;
        }
        return outcome == StatusDebounce.Outcome.PUBLISHED;
    }

    /** Stores the result of the repair rules. Returns whether it is the first result or a changed one. */
    boolean judged(RemediationView view) {
        boolean first = !judged;
        judged = true;
        evaluatedSinceJudged = false;
        return controller.remediation(view) || first;
    }

    /** Tells the recovery table what has become of its actions. Returns whether that has changed. */
    boolean passResults(Map<String, BadNodeMark> badNodes) {
        return controller.recovery().repairs(planner.results(badNodes));
    }

    /**
     * Returns the members that are to send peer probes, for a repair or a replacement, by the UID of the probed pod.
     */
    Map<String, List<String>> probers() {
        Map<String, List<String>> all = new TreeMap<>(planner.probers());
        controller
                .recovery()
                .actions()
                .probers()
                .forEach((uid, asked) -> all.merge(
                        uid,
                        asked,
                        (some, more) -> Stream.concat(some.stream(), more.stream())
                                .distinct()
                                .toList()));
        return all;
    }

    /** Returns whether the recovery table wants a pod replaced, by a decision from before that time. */
    boolean hasOrdersFromBefore(long nowNanos) {
        return evaluatedNanos != nowNanos && controller.recovery().actions().hasReplacements();
    }

    /** Gives the recovery table its input for the evaluation at that time. Returns the table's actions so far. */
    Actions prepareRecovery(ClusterFacts facts, Map<String, BadNodeMark> badNodes, long nowNanos) {
        evaluatedNanos = nowNanos;
        controller.recovery().cluster(facts);
        passResults(badNodes);
        return controller.recovery().actions();
    }

    /** Returns whether the repair rules have run. A status written earlier would contradict the previous leader's. */
    boolean isJudged() {
        return judged;
    }

    /** Schedules another evaluation for the next tick, because the state cannot be published yet. */
    void postpone() {
        periodTicks = 1;
        evaluatedSinceJudged = true;
    }

    /** Returns whether the group was evaluated after the last call of {@link #judged}. */
    boolean evaluatedSinceJudged() {
        return evaluatedSinceJudged;
    }

    /** Returns whether the evaluations of the last seconds have found no change to publish. */
    boolean standsStill(long nowNanos) {
        return judged && nowNanos - changedNanos >= STILL_NANOS;
    }

    /** Returns the number of ticks between two evaluations without input. */
    int periodTicks() {
        return periodTicks;
    }
}

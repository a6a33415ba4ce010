package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.job.recovery.Reopening;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.repair.cluster.BadNodes;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.repair.replica.ReplicaTurns;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides what the operator does next to the pods and nodes of all FailureGroups. At each review, it lets each group's
 * {@link GroupPlanner} find the repairs that the rules allow, such as the eviction of a failed pod or the taint of its
 * node. It also finds the nodes that Fusebox has cordoned or tainted, and can give back.
 *
 * <p>The planner sends no requests. It proposes one {@link Task}, such as an eviction, at a
 * time to the repair worker, and turns the result into events and status. Repairs come first, then the release of
 * nodes, then their records, and last the checks of the operator's own rights. Not thread-safe unless a method says so;
 * time is an argument.
 */
public final class RepairPlanner {
    /**
     * The longest wait for the watch of nodes to show a taint that this planner has ordered. All tasks wait, so the wait
     * must end even if the taint never appears.
     */
    private static final int TAINT_WATCH_SECONDS = 30;

    /**
     * A new leader releases no node for this long, in which it reads from the groups' histories
     * ({@code status.repairs}) which evictions were its predecessor's. It would otherwise take them for a person's
     * drain, and leave the node cordoned.
     */
    private static final int HISTORY_READ_SECONDS = 10;

    private final ClusterFacts facts;
    private final AgentStates agents;
    private final Grants grants;
    private final BiConsumer<GroupSpec, HealthEvent> events;
    private final MissingRights rights;
    private final BadNodes badNodes = new BadNodes();
    private final HeldNodes heldNodes = new HeldNodes();
    private final NodeRecords records = new NodeRecords();
    private final ReplicaTurns turns = new ReplicaTurns();
    private Map<String, Group> groups = Map.of();
    /**
     * The task that has just tainted a bad node (one on which a workload kept failing), until the watch shows that
     * taint.
     */
    private Optional<Task.Repair> lastTaint = Optional.empty();

    private volatile Optional<ClusterView> cluster = Optional.empty();

    /**
     * Present while the worker has a task: the number of the epoch whose failure the task is about, or 0 if it is no
     * repair.
     */
    private OptionalLong running = OptionalLong.empty();

    /**
     * What a review needs to know of one group.
     *
     * @param pods the group's pods, including the terminating ones
     * @param fence knows until when each pod's command may still run
     * @param recovery what the rules for the workload's recovery have ordered, such as new pods
     * @param planner the group's own planner, which lasts from one review to the next
     */
    public record Group(
            GroupSpec spec,
            GroupState state,
            Supplier<List<PodFact>> pods,
            Fence fence,
            Actions recovery,
            GroupPlanner planner) {
        boolean repairs() {
            return spec.remediation().mode() != Mode.OBSERVE;
        }

        /**
         * Returns whether a failure has stopped the group, and {@code reform: Manual} leaves its restart to a person.
         */
        boolean awaitsResume() {
            return state.fuse() == Fuse.BURNT && !spec.reformsAutomatically();
        }

        boolean hasUnschedulablePod() {
            return state.selected().stream()
                    .anyMatch(pod ->
                            pod.diagnosis(PodDiagnosis.Kind.UNSCHEDULABLE).isPresent());
        }

        /** Returns whether the kubelet can restart all containers of some pod. Without pods, that is assumed. */
        boolean restartsInPlace() {
            return state.selected().isEmpty() || state.selected().stream().anyMatch(PodFact::restartsInPlace);
        }
    }

    /** Creates a planner. {@code grants} are the actions that the administrator allows for each namespace. */
    public RepairPlanner(
            ClusterFacts facts, AgentStates agents, Grants grants, BiConsumer<GroupSpec, HealthEvent> events) {
        this.facts = facts;
        this.agents = agents;
        this.grants = grants;
        this.rights = new MissingRights(grants);
        this.events = events;
    }

    /**
     * Reviews all groups, and returns the next task. There is none while the worker is busy, this replica of the
     * operator is not the leader, or the planner {@linkplain #awaitsOwnTaint waits to see its last taint}.
     *
     * @param all the groups, by {@code namespace/name}
     * @param loopLate whether the operator is so overloaded that it may have missed a member's return
     */
    public Optional<Task> review(Map<String, Group> all, boolean loopLate, Moment now) {
        groups = all;
        badNodes.update(facts.nodes());
        ClusterView view =
                ClusterView.of(facts, agents, all.values().stream().map(Group::state), grants, badNodes, loopLate, now);
        cluster = Optional.of(view);
        for (Group group : all.values()) {
            // A healthy group without pending repairs is skipped. atRest() turns false when a member fails or its agent
            // disconnects. It misses a stale node Lease, and a pod that the running group has left out, so these are
            // checked here.
            if (!group.state().atRest()
                    || !group.planner().isIdle()
                    || group.recovery().hasReplacements()
                    || (group.repairs()
                            && (!view.stale().isEmpty()
                                    || group.state().present().size()
                                            < group.state().selected().size()))) {
                group.planner().review(group, view, turns, event -> events.accept(group.spec(), event));
            }
        }
        List<Task> releases = heldNodes.review(
                view,
                grants,
                key -> group(key).map(g -> g.spec().remediation()).orElse(RemediationPolicy.DEFAULT),
                key -> all.values().stream()
                        .filter(g -> g.spec().key().equals(key) || g.spec().isService())
                        .anyMatch(Group::hasUnschedulablePod),
                (node, mark) -> all.values().stream()
                        .filter(g -> g.spec().key().equals(mark.group()) || writesRecords(g.spec()))
                        .flatMap(g -> g.recovery().releases().stream())
                        .filter(release ->
                                release.node().equals(node) && release.mark().equals(mark))
                        .map(Actions.NodeRelease::reopening)
                        .findFirst(),
                relapse -> {
                    if (now.leading()) {
                        records.add(relapse);
                    }
                });
        List<Task.WriteRecord> writes = records.review(view, grants, withdrawals(), suspectedNodes());
        if (running.isPresent() || !now.leading() || awaitsOwnTaint(now)) {
            return Optional.empty();
        }
        List<Group> repairing = all.values().stream().filter(Group::repairs).toList();
        Optional<Task> task = repairing.stream()
                .flatMap(group -> group.planner().next(group.spec(), now).stream())
                .findFirst()
                .or(() -> releases.stream()
                        .filter(_ -> view.figures().leadingSeconds() >= HISTORY_READ_SECONDS)
                        .findFirst())
                .or(() -> writes.stream().findFirst())
                .or(() -> rights.due(
                        repairing.stream().flatMap(group -> MissingRights.wanted(group.spec())), now.nanos()));
        task.ifPresent(next ->
                running = OptionalLong.of(next instanceof Task.Repair repair ? begin(repair.situation()) : 0));
        return task;
    }

    /** Takes what a job's recovery has seen of its nodes, for their records. */
    public void note(GroupSpec spec, List<Actions.NodeNote> notes) {
        if (!notes.isEmpty() && writesRecords(spec)) {
            notes.forEach(note -> records.add(new NodeRecords.Event(note.node(), note.at(), note.what(), spec.key())));
        }
    }

    private boolean writesRecords(GroupSpec spec) {
        RemediationPolicy policy = spec.remediation();
        return policy.replace()
                && policy.mode() == Mode.ENFORCE
                && policy.pauseRequests().isEmpty()
                && grants.keepsRecordsOf(spec);
    }

    private Map<String, NodeRecords.Wish> suspectedNodes() {
        Map<String, NodeRecords.Wish> byNode = new HashMap<>();
        groups.forEach((key, group) -> group.recovery().avoided().stream()
                .filter(_ -> writesRecords(group.spec()))
                .forEach(one -> byNode.put(one.node(), new NodeRecords.Wish(key, one.urgent()))));
        return byNode;
    }

    private Map<String, Instant> withdrawals() {
        Map<String, Instant> since = new HashMap<>();
        groups.forEach((key, group) -> group.recovery().withdrawnSince().ifPresent(at -> since.put(key, at)));
        return since;
    }

    /**
     * A node that Fusebox has closed tells of the move by its mark. When another tool has closed the node, the move is
     * noted here, unless that tool's cordon or taint was the only reason.
     */
    private void noteMove(Situation done) {
        if (done instanceof ReplacementSituation move
                && move.removal().isMove()
                && !move.onNode()
                && move.node().flatMap(BadNodeMark::of).isEmpty()
                && !Set.of(Removal.Ground.CLOSED_NODE, Removal.Ground.NODE_TAINT)
                        .contains(move.removal().ground())) {
            note(move.spec(), List.of(new Actions.NodeNote(move.pod().node(), move.now(), NodeRecord.What.LEFT)));
        }
    }

    /**
     * Returns whether a bad node, on which a workload kept failing, has just been tainted, and the watch does not show
     * it yet. No task begins then, because the limit on tainted nodes counts only the watched ones, and the next taint
     * could exceed it.
     */
    private boolean awaitsOwnTaint(Moment now) {
        lastTaint = lastTaint
                .filter(task ->
                        !badNodes.marks().containsKey(task.situation().pod().node()))
                .filter(task -> now.secondsSince(task.plannedNanos()) < TAINT_WATCH_SECONDS);
        return lastTaint.isPresent();
    }

    /**
     * Notes that a repair begins, and returns the epoch whose incident shall name the repair in the status. That is the
     * epoch in which the pod failed, as its case gives it. When a lost pod has no case, the newest incident gives the
     * epoch if it names the pod. Otherwise the result is the epoch in which the repair was planned.
     */
    private long begin(Situation planned) {
        if (planned.action().kind() == Action.Kind.EVICT) {
            heldNodes.onOwnAction(planned.pod().uid());
        }
        return group(planned.spec().key()).stream()
                .flatMap(group -> group.state().toJudge().stream())
                .filter(open -> open.uid().equals(planned.pod().uid()))
                .map(Case::epoch)
                .findFirst()
                .or(() -> group(planned.spec().key())
                        .filter(group -> planned.replacesLostPod())
                        .flatMap(group -> group.state().incidents().stream().findFirst())
                        .filter(incident ->
                                incident.subjects().contains(planned.pod().uid()))
                        .map(Incident::epoch))
                .orElse(planned.epoch());
    }

    /** Returns what the status of a reviewed group shows about repairs, including why they need a person. */
    public RemediationView view(Group group) {
        ClusterView view = cluster.orElseThrow();
        GroupSpec spec = group.spec();
        boolean barred = rights.barsEveryAction(
                spec, group.restartsInPlace(), grants.allowsOnSilentNodes(spec, Action.Kind.onNodes(spec)));
        RemediationView shown = group.planner().view(spec, barred, view.now().wall());
        return shown.under(
                spec.remediation(),
                RepairStalls.of(group, shown.decisions(), view)
                        .with(
                                rights.lacksWatch(spec) ? Stalls.Source.RIGHTS : Stalls.Source.REPAIR_RIGHTS,
                                () -> rights.stall(spec)));
    }

    /** Returns what the last review knew about the cluster. */
    public ClusterView cluster() {
        return cluster.orElseThrow();
    }

    /** Returns the actions for which the operator lacks a right in that group. */
    public Set<Action.Kind> forbidden(GroupSpec spec) {
        return rights.forbidden(spec);
    }

    /** Records the end of the running task. */
    public void ended(Task task, Result result, Moment now) {
        long incident = running.orElse(0);
        running = OptionalLong.empty();
        rights.ended(task, result, now.nanos());
        switch (task) {
            case Task.Ask ask -> {}
            case Task.UpdateHistory update ->
                group(update.group().key()).ifPresent(group -> group.planner().historyUpdated(result, now));
            case Task.Release release -> released(release, result, now);
            case Task.WriteRecord write -> records.ended(write, result, now);
            case Task.Repair repair -> {
                turns.attempted(repair.situation(), now);
                if (result.equals(Result.DONE)) {
                    noteMove(repair.situation());
                }
                GroupSpec spec = repair.situation().spec();
                lastTaint = repair.situation()
                        .badNodeMark()
                        .filter(mark -> result.equals(Result.DONE))
                        .map(mark -> repair);
                group(spec.key())
                        .filter(group -> group.spec().uid().equals(spec.uid()))
                        .ifPresent(group -> group.planner().ended(repair, result, incident, now));
                report(repair.situation(), result);
            }
        }
    }

    /** Emits the events about a finished repair. An attempt that had no effect causes none, except in a dry run. */
    private void report(Situation planned, Result result) {
        Action action = planned.action();
        Consumer<HealthEvent> emit = event -> events.accept(planned.spec(), event);
        if (result.equals(Result.DRY_RUN)) {
            emit.accept(new HealthEvent.DryRun(action));
        } else if (!result.outcome().isEmpty()) {
            emit.accept(new HealthEvent.ActionPlanned(action, planned.why()));
            emit.accept(new HealthEvent.ActionTaken(
                    action,
                    result.outcome(),
                    result.blockedBy().map(Reason::message).orElse("")));
        }
        if (result.equals(Result.DONE) && action.isOnNode() && action.kind() != Action.Kind.REMEDIATION_TEMPLATE) {
            String why = planned.why()
                    + planned.badNodeMark()
                            .map(mark -> ". The pod moves, and the node stays out for "
                                    + mark.hold().toHours()
                                    + " h unless the job needs it. Check the node's hardware")
                            .orElse(". Repair the node, and Fusebox releases it");
            emit.accept(new HealthEvent.NodeCordoned(action.node(), action.uid(), why));
        }
    }

    private void released(Task.Release release, Result result, Moment now) {
        heldNodes.ended(release, now);
        NodeFact node = release.node();
        HealthEvent event = release.drained()
                ? new HealthEvent.NodeCordoned(
                        node.name(),
                        node.uid(),
                        "it is being drained, so it stays cordoned; run kubectl uncordon after the work")
                : new HealthEvent.NodeUncordoned(node.name(), node.uid(), whyReleased(release));
        group(release.group())
                .filter(group -> result.equals(Result.DONE))
                .ifPresent(group -> events.accept(group.spec(), event));
    }

    private static String whyReleased(Task.Release release) {
        if (BadNodeMark.of(release.node()).isEmpty()) {
            if (release.rule().needed() && !release.expired()) {
                return "it is healthy, and a member's pod fits no other node";
            }
            return release.expired()
                    ? "it has been ready for an hour, and unattended.namespaces allows no longer taint"
                    : "it has been healthy for long enough";
        }
        return release.early()
                .map(Reopening::why)
                .orElse(release.node().tainted() ? "its time as a bad node is over" : "its taint was removed");
    }

    /** Returns how many nodes Fusebox held at the last review. Safe from any thread. */
    public int heldNodes() {
        return heldNodes.count();
    }

    /** Returns, by name, the nodes that are tainted because a workload kept failing there. Safe from any thread. */
    public Map<String, BadNodeMark> badNodes() {
        return badNodes.marks();
    }

    /**
     * Records that the Eviction API was called for the pod, which may be part of a person's drain of a node that
     * Fusebox has cordoned or tainted. Such a node must not be uncordoned during the maintenance.
     */
    public void onEviction(PodFact pod, Moment now) {
        facts.node(pod.node())
                .filter(node -> !node.marker().isEmpty())
                .ifPresent(node -> heldNodes.onEviction(pod, facts.podsOn(pod.node()), now));
    }

    /**
     * Learns from a group's past repairs which evictions were Fusebox's own, so that they are not taken for a drain.
     */
    public void onHistory(RepairHistory history) {
        history.actions().stream()
                .filter(entry -> entry.action().equals("Evict"))
                .forEach(entry -> heldNodes.onOwnAction(entry.uid()));
    }

    /**
     * Sets the rights that the operator's watches lack. Each maps to the namespace whose groups need it, or to an empty
     * string if all groups do.
     */
    public void watchesLack(Map<String, String> missing) {
        rights.watches(missing);
    }

    /**
     * Returns whether so many nodes failed at the last review that repairs stop in all groups. Safe from any thread.
     */
    public boolean isBreakerOpen() {
        return cluster.filter(view -> view.figures().isBreakerOpen()).isPresent();
    }

    private Optional<Group> group(String key) {
        return Optional.ofNullable(groups.get(key));
    }
}

package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.barrier.Fence;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.recovery.Actions;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.EvidenceRule;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reviews all groups, proposes one job at a time, and reports how it ended. Not thread-safe; time is an argument. */
public final class RepairPlanner {
    private final ClusterFacts facts;
    private final AgentStates agents;
    private final Grants grants;
    private final BiConsumer<GroupSpec, HealthEvent> events;
    private final MissingRights rights;
    private final BadNodes badNodes = new BadNodes();
    private final HeldNodes heldNodes = new HeldNodes();
    private Map<String, Group> groups = Map.of();
    private Optional<Job.Repair> lastTaint = Optional.empty();
    private volatile Optional<ClusterView> cluster = Optional.empty();

    /** While a job runs: the epoch of the incident that it is about. */
    private OptionalLong running = OptionalLong.empty();

    /** One group at a review. {@code pods} includes the terminating ones. */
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

        boolean awaitsResume() {
            return state.fuse() == Fuse.BURNT && !spec.reformsAutomatically();
        }

        /** Returns whether some pod may be restarted in place. */
        boolean restartsInPlace() {
            return state.selected().isEmpty() || state.selected().stream().anyMatch(PodFact::restartsInPlace);
        }
    }

    /** Creates a planner. */
    public RepairPlanner(
            ClusterFacts facts, AgentStates agents, Grants grants, BiConsumer<GroupSpec, HealthEvent> events) {
        this.facts = facts;
        this.agents = agents;
        this.grants = grants;
        this.rights = new MissingRights(grants);
        this.events = events;
    }

    /** Asks the rules about all groups, by key. Returns the next job, unless one is running. */
    public Optional<Job> review(Map<String, Group> all, boolean loopLate, Moment now) {
        groups = all;
        badNodes.update(facts.nodes());
        ClusterView view =
                ClusterView.of(facts, agents, all.values().stream().map(Group::state), grants, badNodes, loopLate, now);
        cluster = Optional.of(view);
        for (Group group : all.values()) {
            // A member's failure or lost stream ends its group's rest.
            if (!group.state().atRest()
                    || !group.planner().isIdle()
                    || group.recovery().hasReplacements()
                    || (group.repairs()
                            && (!view.stale().isEmpty()
                                    || group.state().present().size()
                                            < group.state().selected().size()))) {
                group.planner().review(group, view, event -> events.accept(group.spec(), event));
            }
        }
        List<Job> releases = heldNodes.review(
                view,
                grants,
                key -> group(key).map(g -> g.spec().remediation()).orElse(RemediationPolicy.DEFAULT),
                (node, mark) -> group(mark.group()).flatMap(g -> g.recovery().releases().stream()
                        .filter(release ->
                                release.node().equals(node) && release.mark().equals(mark))
                        .map(Actions.NodeRelease::why)
                        .findFirst()));
        if (running.isPresent() || !now.leading() || awaitsOwnTaint(now)) {
            return Optional.empty();
        }
        List<Group> repairing = all.values().stream().filter(Group::repairs).toList();
        Optional<Job> job = repairing.stream()
                .flatMap(group -> group.planner().next(group.spec(), now).stream())
                .findFirst()
                // A new leader must first learn from the groups' histories which evictions were its predecessor's.
                .or(() -> releases.stream()
                        .filter(any -> view.figures().leadingSeconds() >= 10)
                        .findFirst())
                .or(() -> rights.due(
                        repairing.stream().flatMap(group -> MissingRights.wanted(group.spec())), now.nanos()));
        job.ifPresent(
                next -> running = OptionalLong.of(next instanceof Job.Repair repair ? begin(repair.situation()) : 0));
        return job;
    }

    /** The cap on held nodes counts a taint only when the watch has brought it. */
    private boolean awaitsOwnTaint(Moment now) {
        lastTaint = lastTaint
                .filter(job ->
                        !badNodes.marks().containsKey(job.situation().pod().node()))
                .filter(job -> now.secondsSince(job.plannedNanos()) < EvidenceRule.STEADY_SECONDS);
        return lastTaint.isPresent();
    }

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

    /** Returns what the status of a reviewed group shows. */
    public RemediationView view(Group group) {
        ClusterView view = cluster.orElseThrow();
        GroupSpec spec = group.spec();
        boolean barred = rights.barsEveryAction(
                spec, group.restartsInPlace(), grants.allowsOnSilentNodes(spec, Action.Kind.onNodes(spec)));
        RemediationView shown = group.planner().view(spec, barred, view.now().wall());
        return shown.under(
                spec.remediation(),
                RepairStalls.of(group, shown.decisions(), view).with(Stalls.Source.RIGHTS, () -> rights.stall(spec)));
    }

    /** Returns the actions for which the operator lacks a right in that group. */
    public Set<Action.Kind> forbidden(GroupSpec spec) {
        return rights.forbidden(spec);
    }

    /** Records the end of the running job. */
    public void ended(Job job, Result result, Moment now) {
        long incident = running.orElse(0);
        running = OptionalLong.empty();
        rights.ended(job, result, now.nanos());
        switch (job) {
            case Job.Ask ask -> {}
            case Job.UpdateHistory update ->
                group(update.group().key()).ifPresent(group -> group.planner().historyUpdated(result, now));
            case Job.Release release -> released(release, result, now);
            case Job.Repair repair -> {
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
                                    + " h unless the failure follows it. Check the node's hardware")
                            .orElse(". Repair the node, and Fusebox releases it");
            emit.accept(new HealthEvent.NodeCordoned(action.node(), action.uid(), why));
        }
    }

    private void released(Job.Release release, Result result, Moment now) {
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

    private static String whyReleased(Job.Release release) {
        if (BadNodeMark.of(release.node()).isEmpty()) {
            return release.expired()
                    ? "it has been ready for an hour, and unattended.namespaces allows no longer taint"
                    : "it has been healthy for long enough";
        }
        return release.earlyReason()
                .orElse(release.node().tainted() ? "its time as a bad node is over" : "its taint was removed");
    }

    /** Returns the nodes that were held as bad at the last review, by name. From any thread. */
    public Map<String, BadNodeMark> badNodes() {
        return badNodes.marks();
    }

    /** Records that the Eviction API was called for the pod. */
    public void onEviction(PodFact pod, Moment now) {
        facts.node(pod.node())
                .filter(node -> !node.marker().isEmpty())
                .ifPresent(node -> heldNodes.onEviction(pod, facts.podsOn(pod.node()), now));
    }

    /** Learns from a group's history which evictions were Fusebox's own. */
    public void onHistory(RepairHistory history) {
        history.actions().stream()
                .filter(entry -> entry.action().equals("Evict"))
                .forEach(entry -> heldNodes.onOwnAction(entry.uid()));
    }

    /** Replaces the rights that the watches lack, each with the namespace whose groups need it, or empty. */
    public void watchesLack(Map<String, String> missing) {
        rights.watches(missing);
    }

    /** Returns whether too many nodes failed at the last review. From any thread. */
    public boolean isBreakerOpen() {
        return cluster.filter(view -> view.figures().isBreakerOpen()).isPresent();
    }

    private Optional<Group> group(String key) {
        return Optional.ofNullable(groups.get(key));
    }
}

package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.GroupController;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.suspicion.ProbeAssignments;
import dev.fusebox.operator.history.FailureHistory;
import dev.fusebox.operator.repair.MarkPlanner;
import dev.fusebox.operator.repair.RepairPlanner;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Grants;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * All decisions of the operator: facts and time go in, effects come out. It has no thread, clock or client, so the
 * simulator runs it as {@link HubLoop} does: {@link #receive} for each input that waits, then {@link #advance}, and
 * that again no later than {@link #nextDeadlineNanos}. Methods without a {@link Moment} only read, and may be called
 * from any thread.
 *
 * <p>A follower keeps the cluster's facts up to date, but holds no groups. A new leader starts from the stored statuses
 * and keeps nothing of an earlier term.
 */
public final class Hub {
    private static final long TICK_NANOS = TickSchedule.TICK_NANOS;

    /** A loop that is this late may have missed that a member is back. */
    private static final long LATE_NANOS = 1_000_000_000L;

    /**
     * Agents reach a new leader within 30 s plus a refusal or two. For this long, counts that only reflect returning
     * agents are not published: a thousand agents would cause thousands of writes, each outdated by the next.
     */
    private static final long RETURN_NANOS = 35_000_000_000L;

    private final AgentStates agentStates = new AgentStates();
    private final ClusterFacts facts = new ClusterFacts();
    private final AgentPods agentPods = new AgentPods();
    private final ManagedGroups groups = new ManagedGroups(agentStates, facts);
    private final ProbeAssignments probeAssignments = new ProbeAssignments();
    private final TickSchedule schedule = new TickSchedule();
    private final LoopLag loopLag = new LoopLag();
    private final Consumer<HubEffect> effects;
    private final ExitQuestions exits;
    private final AgentStreams streams;
    private final RunAdvisor advisor;
    private final RepairPlanner planner;
    private final MarkPlanner marks;
    private final SizeLimits sizeLimits = new SizeLimits();
    private final FailureHistory history = new FailureHistory();
    private final Forecasts forecasts;

    /** Deleted pods whose last state no evaluation has seen yet. */
    private final Set<String> keptPods = new LinkedHashSet<>();

    private Moment now;
    private long termBeganNanos;
    private long epochStoredNanos;
    private long evaluatedPods;

    /** Whether a group has a case, or has never been judged. */
    private boolean reviewWanted;

    /** Whether a repair's task has ended since the last review, so that the next tick must bring one. */
    private boolean reviewDue;

    /** Whether a mark may be a step further. Clients lose requests until it is set, so it waits for no tick. */
    private boolean markDue;

    private volatile long tickAtNanos;
    private volatile boolean leading;
    private volatile int attached;

    /**
     * Creates a follower that knows nothing.
     *
     * @param effects receives each effect at once, so that a roster does not wait for the evaluation of other groups
     */
    public Hub(Grants grants, Moment start, Consumer<HubEffect> effects) {
        this.effects = effects;
        this.now = start;
        this.epochStoredNanos = start.nanos();
        this.tickAtNanos = start.nanos() + TICK_NANOS;
        this.exits = new ExitQuestions(facts, effects);
        this.advisor = new RunAdvisor(agentStates, facts, groups, effects);
        AgentReports reports = new AgentReports(agentStates, facts, groups, exits, effects);
        this.streams = new AgentStreams(
                agentStates, facts, groups, reports, exits, advisor, sizeLimits, probeAssignments, effects);
        this.planner = new RepairPlanner(facts, agentStates, grants, this::emit);
        this.marks = new MarkPlanner(
                grants, this::emit, push -> send(List.of(push)), task -> effects.accept(new HubEffect.RunMark(task)));
        this.forecasts = new Forecasts(facts, agentStates, grants, planner);
    }

    /** Records a fact. The groups that it concerns are evaluated by the next {@link #advance}. */
    public void receive(HubInput input, Moment at) {
        now = at;
        switch (input) {
            case HubInput.OfAgent fact -> {
                streams.receive(fact, now);
                markDue |= fact instanceof HubInput.AgentReported report && marks.heard(report.uid());
            }
            case HubInput.OfCluster fact -> onCluster(fact);
            case HubInput.OfGroup fact -> onGroup(fact);
            case HubInput.RoleChanged(boolean leader) -> {
                leading = leader;
                termBeganNanos = now.nanos();
                sizeLimits.clear();
                groups.all()
                        .forEach(group -> probeAssignments.remove(group.spec().key()));
                groups.clear();
                history.roleChanged();
            }
            case HubInput.TaskEnded(Task task, Result result) -> {
                reviewDue = true;
                planner.ended(task, result, now);
            }
            case HubInput.MarkEnded ended -> {
                markDue = true;
                marks.ended(ended.task(), ended.result(), now);
            }
        }
    }

    /** Evaluates the groups that have changed or are due. Returns whether it also did the periodic work of a tick. */
    public boolean advance(Moment at) {
        now = at;
        boolean tick = now.nanos() - tickAtNanos >= 0;
        if (tick) {
            loopLag.turned(now.nanos() - tickAtNanos, now.nanos());
            tickAtNanos = now.nanos() + TICK_NANOS;
            schedule.next();
            groups.tick(schedule, now.nanos());
        }
        boolean evaluated = evaluateDirty();
        if ((evaluated || tick) && keptPods.removeIf(this::removePod)) {
            evaluateDirty();
        }
        send(probeAssignments.due(agentStates::isAttached));
        if (tick) {
            attached = agentStates.attachedCount();
            if (schedule.isTurnOf("advice", TickSchedule.TICKS_PER_SECOND)) {
                advisor.tick(leading, now.nanos());
                sizeLimits.listNeeded(groups.all(), advisor.wrappedPods());
            }
        }
        if (markDue
                || (tick
                        && (reviewDue
                                || marks.isUrgent(facts, now)
                                || schedule.judges(reviewWanted, groups.podCount())))) {
            review();
        }
        return tick;
    }

    /**
     * Records when the tick of the last {@link #advance} ended. A long tick delays the next, to leave time for input.
     */
    public void tickEnded(Moment at) {
        long tookNanos = at.nanos() - now.nanos();
        loopLag.turned(tookNanos - TICK_NANOS, at.nanos());
        tickAtNanos = now.nanos() + TickSchedule.intervalNanos(tookNanos);
    }

    /** Returns the time of the next tick. */
    public long nextDeadlineNanos() {
        return tickAtNanos;
    }

    /** Returns the debounced state of the group with that UID, so that an unrelated reconcile writes nothing early. */
    public Optional<GroupState> published(String key, String uid) {
        return groups.get(key, uid).flatMap(ManagedGroup::published);
    }

    /** Returns the group's state with the changes that the debounce still delays, for a reader that writes nothing. */
    public Optional<GroupState> latest(String key) {
        return groups.get(key).flatMap(ManagedGroup::latest);
    }

    /** Returns the last published state of all groups. */
    public List<GroupState> all() {
        return groups.all().stream().flatMap(g -> g.published().stream()).toList();
    }

    /** Returns how many lifeless pauses of the group have ended by themselves. */
    public long lifelessPauses(String key) {
        return groups.get(key).map(ManagedGroup::lifelessPauses).orElse(0L);
    }

    /**
     * Returns the namespaces with agents that can get a certificate, each with a number that grows with every new
     * agent. Empty on a follower.
     */
    public Map<String, Long> certifiableNamespaces() {
        return leading ? agentPods.namespaces() : Map.of();
    }

    /**
     * Returns the namespaces that have such agents or a group. A follower has them too, so that a pod needs no leader
     * for its certificate. Its numbers are constant and differ from a leader's, so the leader has the last word.
     */
    public Map<String, Long> namespaces() {
        Map<String, Long> all = new HashMap<>(agentPods.namespaces());
        all.replaceAll((namespace, number) -> leading ? number : -1);
        groups.all().forEach(group -> all.putIfAbsent(group.spec().namespace(), 0L));
        return all;
    }

    /** Returns the number of commands that wait although no group selects their pods, by namespace. */
    public Map<String, Integer> commandsWithoutGroup() {
        return advisor.waitingByNamespace();
    }

    /** Returns the group of each agent that a job needs, by pod UID. Empty unless an agent is refused at the limit. */
    public Map<String, String> neededAgents() {
        return sizeLimits.needed();
    }

    /** Returns the number of attached agents. */
    public int attachedAgents() {
        return attached;
    }

    /** Returns the number of nodes that carry this operator's mark, for metrics. */
    public int heldNodes() {
        return planner.heldNodes();
    }

    /** Returns the nodes that are held as bad, by name, for metrics. */
    public Map<String, BadNodeMark> badNodes() {
        return planner.badNodes();
    }

    /** Returns whether too many nodes fail at once for any repair, for metrics. */
    public boolean isBreakerOpen() {
        return planner.isBreakerOpen();
    }

    /** Returns the sums of incidents and time lost, for metrics. */
    public FailureHistory history() {
        return history;
    }

    /** Returns whether any state of that agent is kept. On the hub's thread. */
    boolean remembers(String uid) {
        return agentStates.connection(uid).isPresent();
    }

    /** Returns the sum of the groups' sizes over all evaluations, which measures their work. On the hub's thread. */
    long evaluatedPods() {
        return evaluatedPods;
    }

    private void onGroup(HubInput.OfGroup input) {
        switch (input) {
            case HubInput.GroupRead read -> {
                if (leading) {
                    send(groups.put(read.spec(), read.stored(), now.nanos()));
                    groups.get(read.spec().key()).orElseThrow().planner().historyRead(read.history());
                    read.history().ifPresent(planner::onHistory);
                    history.groupRead(read.spec(), read.stored(), now);
                }
            }
            case HubInput.GroupInvalid(String key) ->
                groups.get(key).ifPresent(group -> {
                    group.onInvalidSpec();
                    groups.markDirty(group);
                });
            case HubInput.GroupDeleted(String key, String uid) ->
                groups.get(key, uid).ifPresent(group -> {
                    send(groups.remove(key));
                    probeAssignments.remove(key);
                    history.groupDeleted(key, now);
                    forecasts.groupDeleted(uid);
                });
            case HubInput.WorkloadRead read ->
                groups.get(read.key(), read.uid()).ifPresent(group -> {
                    group.controller().workload(read.state());
                    groups.markDirty(group);
                });
            case HubInput.GapsRead read -> {
                if (forecasts.gapsRead(read.uid(), read.gaps())) {
                    groups.get(read.key(), read.uid()).ifPresent(groups::markDirty);
                }
            }
            case HubInput.BudgetsRead read -> {
                if (forecasts.budgetsRead(read)) {
                    groups.get(read.key(), read.uid()).ifPresent(groups::markDirty);
                }
            }
            case HubInput.ReplicasRead read -> groups.replicasRead(read);
            case HubInput.HandOverStored stored ->
                groups.get(stored.key(), stored.uid())
                        .ifPresent(group -> group.controller().recovery().handOverStored(stored.epoch()));
            case HubInput.StoredWithoutFence stored ->
                groups.get(stored.key(), stored.uid())
                        .filter(ManagedGroup::storedWithoutFence)
                        .ifPresent(groups::markDirty);
            case HubInput.EpochStored stored ->
                groups.get(stored.key(), stored.uid()).ifPresent(group -> {
                    boolean waited = !group.controller().isConfirmed();
                    group.controller().confirmed(stored.life());
                    if (waited && group.controller().isConfirmed()) {
                        epochStoredNanos = now.nanos();
                    }
                    if (waited
                            || !group.controller().isConfirmed()
                            || group.wave().deferredPods() == 0) {
                        groups.markDirty(group);
                    }
                });
        }
    }

    private void onCluster(HubInput.OfCluster input) {
        switch (input) {
            case HubInput.PodChanged(PodFact pod) -> podChanged(pod);
            case HubInput.RulesRead read -> read.byPod().forEach(advisor::rulesRead);
            case HubInput.PodDeleted(String uid) -> {
                if (!removePod(uid)) {
                    keptPods.add(uid);
                }
            }
            case HubInput.NodeChanged(NodeFact node) -> markGroupsOf(facts.node(node));
            case HubInput.NodeDeleted(String name) -> markGroupsOf(facts.nodeGone(name));
            case HubInput.LeaseSeen lease ->
                facts.leases().onLease(lease.node(), lease.renewed(), lease.durationNanos(), lease.atNanos());
            case HubInput.LeaseDeleted(String node) -> facts.leases().onDelete(node);
            case HubInput.LeaseWatch watch -> facts.leases().watching(watch.connected(), watch.atNanos());
            case HubInput.NodeClock clock -> markGroupsOf(facts.wrongClock(clock.node(), clock.diagnosis()));
            case HubInput.RightsMissing missing -> planner.watchesLack(missing.rights());
        }
    }

    /** Forgets a deleted pod. Returns false if an evaluation has to see it first. */
    private boolean removePod(String uid) {
        if (facts.pod(uid).filter(groups::mustKeep).isPresent()) {
            return false;
        }
        facts.podGone(uid).ifPresent(pod -> {
            agentPods.remove(pod);
            send(groups.podGone(pod));
            streams.forget(uid);
        });
        return true;
    }

    private void podChanged(PodFact pod) {
        boolean wasEvicted = facts.pod(pod.uid()).filter(PodFact::evicted).isPresent();
        if (facts.pod(pod)) {
            agentPods.put(pod);
            exits.podChanged(pod);
            advisor.podChanged(pod);
            send(groups.podChanged(pod));
        }
        if (!wasEvicted && pod.evicted()) {
            planner.onEviction(pod, now);
        }
    }

    private void markGroupsOf(Set<String> podUids) {
        podUids.forEach(uid -> groups.of(uid).forEach(groups::markDirty));
    }

    /** Returns whether there was a group to evaluate. */
    private boolean evaluateDirty() {
        List<ManagedGroup> dirty = groups.drainDirty();
        for (ManagedGroup group : dirty) {
            try {
                evaluate(group);
            } catch (RuntimeException defect) {
                effects.accept(new HubEffect.Defect(defect));
            }
        }
        return !dirty.isEmpty();
    }

    private void evaluate(ManagedGroup group) {
        GroupController controller = group.controller();
        controller.apiServerStored(epochStoredNanos);
        List<PodFact> pods = group.pods(facts);
        evaluatedPods += group.size();
        controller.leading(now.leading());
        groups.passOnReplicas(group);
        controller.nodes(name -> facts.nodeState(name, now.nanos()));
        controller.excludedNodes(
                name -> facts.node(name).filter(NodeFact::excluded).isPresent());
        Actions before = group.prepareRecovery(facts, planner.badNodes(), now.nanos());
        List<AgentPush> pushes = controller.evaluate(pods, facts.nodesGone(), now.nanos(), now.wall());
        RecoveryLog.newMatches(controller, before);
        planner.note(controller.specInForce(), controller.recovery().actions().notes());
        // The advice comes before the roster with which the commands start.
        controller.advice().forEach(advisor::send);
        send(pushes);
        controller.drainEvents().forEach(event -> emit(group.spec(), event));
        GroupState state = controller.state().orElseThrow();
        assignProbes(group, state);
        reviewWanted |=
                !state.toJudge().isEmpty() || controller.recovery().actions().hasReplacements() || !group.isJudged();
        if ((controller.isConfirmed() && hasReturningAgents(state)) || !group.isJudged()) {
            group.postpone();
        } else if (group.publishIfDue(state.with(forecasts.update(group, state)), now.nanos())) {
            effects.accept(new HubEffect.WriteStatus(state.key()));
        }
        history.evaluated(state, pods, controller.isConfirmed(), now);
    }

    /** An agent on a silent node does not return. In a group of one, no peer would report it either. */
    private boolean hasReturningAgents(GroupState state) {
        return now.nanos() - termBeganNanos < RETURN_NANOS
                && state.awaitsAgents()
                && !state.selected().stream()
                        .allMatch(
                                pod -> facts.nodeState(pod.node(), now.nanos()).isSilent());
    }

    /** Judges all cases, and begins the next job. */
    private void review() {
        reviewDue = false;
        markDue = false;
        groups.markOldOrders(now.nanos());
        evaluateDirty();
        Map<String, RepairPlanner.Group> all = new LinkedHashMap<>();
        groups.all()
                .forEach(group -> group.forReview(facts)
                        .ifPresent(one -> all.put(one.state().key(), one)));
        Optional<Task> task = planner.review(all, loopLag.worst(now.nanos()) >= LATE_NANOS, now);
        marks.review(all.values(), planner.cluster());
        reviewWanted = all.values().stream().anyMatch(one -> !one.planner().isIdle());
        all.forEach((key, one) -> {
            ManagedGroup group = groups.get(key).orElseThrow();
            if (group.evaluatedSinceJudged() || !one.planner().isIdle()) {
                assignProbes(group, one.state());
                Stalls ofSize = Stalls.NONE.with(Stalls.Source.SIZE_LIMIT, () -> sizeLimits.stall(one.state()));
                boolean news = group.passResults(planner.badNodes());
                if (group.judged(planner.view(one).under(one.spec().remediation(), ofSize)) || news) {
                    groups.markDirty(group);
                }
            }
        });
        if (task.isPresent() && task.get() instanceof Task.Repair) {
            // The status that allows the repair goes out first.
            evaluateDirty();
        }
        task.map(HubEffect.RunTask::new).ifPresent(effects);
    }

    private void assignProbes(ManagedGroup group, GroupState state) {
        probeAssignments.update(
                state.key(),
                state.cases(),
                group.probers(),
                uid -> facts.pod(uid).map(agentStates::addressed));
    }

    private void send(List<AgentPush> pushes) {
        pushes.forEach(push -> effects.accept(new HubEffect.Send(push)));
    }

    private void emit(GroupSpec group, HealthEvent event) {
        markDue |= event instanceof HealthEvent.Failed
                && group.remediation().mode() != RemediationPolicy.Mode.OBSERVE
                && !group.isJob();
        effects.accept(new HubEffect.Emit(group, event));
    }
}

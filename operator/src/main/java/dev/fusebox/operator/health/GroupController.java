package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.epoch.AgentNotifier;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.EpochFormation;
import dev.fusebox.operator.health.epoch.EpochMembers;
import dev.fusebox.operator.health.epoch.EpochTakeover;
import dev.fusebox.operator.health.epoch.RosterReviser;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.incident.RecoveryRecorder;
import dev.fusebox.operator.health.incident.TimeLostTracker;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.OldAgents;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import dev.fusebox.operator.health.job.barrier.CommandDeadlines;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.job.barrier.FenceInput;
import dev.fusebox.operator.health.job.recovery.Agents;
import dev.fusebox.operator.health.job.tracking.RecoveryTracker;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.service.AvailabilityTracker;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.FirstStep;
import dev.fusebox.proto.v1.LastAnswer;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.RunAdvice;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The operator's state machine for one FailureGroup: it decides when the group's pods start to run together, records
 * what has failed, and starts them again.
 *
 * <p>The operator begins an epoch by sending a roster to each agent. The agents detect a failure and burn the fuse by
 * themselves. The operator records that as an incident in the status, and opens a case, from which repairs are decided,
 * for each failed member.
 *
 * <p>Two copies of a job must not run at once, so the next epoch waits until the job's command has ended in every pod.
 * That wait is the barrier. A command is killed when its pod has been out of contact for too long. So for a pod that
 * does not answer, the operator computes by when that must have happened, and this computation is the fence.
 *
 * <p>The controller is level-triggered: each {@linkplain #evaluate evaluation} starts from all current pods and
 * reports, so their order of arrival does not matter. This class only fixes the order of the work, and the subpackages
 * hold the state and the rules. It does no I/O. Not thread-safe; time is an argument.
 */
public final class GroupController {
    private final AgentStates agentStates;
    private final OldAgents oldAgents;
    private final CommandBarrier barrier;
    private final CommandDeadlines fence;
    private final IncidentTracker incidents;

    private final TypeTracker type;
    private final CurrentEpoch epoch;
    private final EpochTakeover takeover;
    private final RosterReviser roster;
    private final FailureRecorder failures;
    private final RecoveryRecorder timeline;
    private final EpochFormation formation;
    private final AgentNotifier notifier;
    private final RecoveryTracker recovery;
    private final GroupStateBuilder stateBuilder;

    private List<HealthEvent> events = new ArrayList<>();
    private RemediationView remediation = RemediationView.EMPTY;
    private WorkloadState workload = WorkloadState.UNKNOWN;
    private Function<String, NodeState> nodes = node -> NodeState.NOT_READY;
    private Predicate<String> isExcludedNode = node -> false;
    private OptionalInt wanted = OptionalInt.empty();
    private boolean leading = true;
    private Restarts restarts = Restarts.ALLOWED;
    /**
     * The messages of the last evaluation, until the fence has seen them. It needs them because a roster may let a pod
     * start its command.
     */
    private List<AgentPush> sentSinceFenceUpdate = List.of();

    private Optional<GroupState> state = Optional.empty();
    private Map<String, RunAdvice> runAdvice = Map.of();

    /**
     * Creates a controller that continues from the stored status.
     *
     * @param stored the stored status; {@code (0, NONE)} for a new group
     * @param agentStates the agents' reports
     */
    public GroupController(GroupSpec spec, RestoredStatus stored, AgentStates agentStates, long nowNanos) {
        OpenFailureCases cases = new OpenFailureCases(stored.cases());
        this.agentStates = agentStates;
        this.oldAgents = new OldAgents(agentStates, stored.oldAgents());
        this.fence = new CommandDeadlines(spec.key(), stored.fence(), agentStates, nowNanos);
        this.barrier = new CommandBarrier(spec.key(), agentStates, fence);
        this.type = new TypeTracker(spec, stored, agentStates);
        this.epoch = new CurrentEpoch(type.spec(), stored.life(), agentStates, cases, nowNanos);
        // When the stored status shows a training step, the tracker is told that this epoch reports steps, by which it
        // measures the job's progress. The value 0 stands for no epoch.
        TimeLostTracker timeLost = new TimeLostTracker(stored.timeLost(), stored.hasStep() ? epoch.number() : 0);
        this.incidents = new IncidentTracker(epoch, agentStates, stored.incidents(), timeLost);
        // Under fate RestartPods, a failure has the surviving pods replaced too. When the previous leader of the
        // operator had not finished that, this one continues.
        if (stored.incidents().stream().anyMatch(last -> last.epoch() == epoch.number() && last.replacingPods())) {
            epoch.replacements().begin(nowNanos);
        }
        this.takeover = new EpochTakeover(epoch, agentStates, barrier, incidents::firstError);
        this.roster = new RosterReviser(epoch, barrier);
        this.failures = new FailureRecorder(epoch, cases, incidents);
        this.timeline = new RecoveryRecorder(epoch, agentStates, cases, incidents);
        this.formation = new EpochFormation(epoch, agentStates, oldAgents, barrier, nowNanos);
        this.notifier = new AgentNotifier(epoch, agentStates, cases);
        this.recovery = new RecoveryTracker(
                epoch, oldAgents, incidents, barrier, fence, this::lastVerdicts, stored.attempts(), stored.pace());
        AvailabilityTracker availability = new AvailabilityTracker(agentStates, stored.degraded(), stored.incidents());
        this.stateBuilder = new GroupStateBuilder(epoch, formation.waiting(), cases, incidents, recovery, availability);
    }

    /**
     * Advances the group from the current pods and reports, in five phases. Each needs the result of the one before.
     *
     * @param all the pods that concern the group, including terminating ones
     * @param nodesGone nodes that were deleted while they had pods
     * @param wall wall-clock time, for the status and for comparisons with stored times
     * @return the messages to send, in order
     */
    public List<AgentPush> evaluate(Collection<PodFact> all, Set<String> nodesGone, long nowNanos, Instant wall) {
        type.update(all, epoch.fuse(), epoch.members().uids());
        oldAgents.update(all, spec());
        GroupPods pods = GroupPods.of(all, specInForce(), agentStates, wanted);
        restarts = Restarts.of(pods.selected(), pods.minMembers(), agentStates, spec().key());
        epoch.spec(specInForce());
        Evaluation now = Evaluation.of(pods, nodesGone, nowNanos, wall);
        identifyEpoch(now);
        observeFailures(now);
        advanceEpoch(now);
        notifyAgents(now);
        state = Optional.of(describe(now));
        events.addAll(now.events());
        sentSinceFenceUpdate = List.copyOf(now.pushes());
        return sentSinceFenceUpdate;
    }

    /** Phase 1: finds out which epoch is current, and who its members are. */
    private void identifyEpoch(Evaluation now) {
        // A new epoch or fuse has to be stored in the status, and the wait for that write is timed. This call precedes
        // any such change, so that the time counts from the change.
        epoch.persisted().update(epoch.life(), now.nowNanos());
        incidents.observeRun(now.pods());
        // An incident that was read back from the status is added to the job's record of attempts now, because only the
        // newest incident is kept, and a new burn in phase 2 would replace it.
        recovery.recordIncident(now);
        takeover.update(now);
    }

    /** Phase 2: learns what has failed in the current epoch. The roster still has the members whose pods have ended. */
    private void observeFailures(Evaluation now) {
        // When a forming epoch has lost a member that it needs, it is given up before the agents hear of the pod's end.
        // Otherwise they would stop waiting for that member, and the epoch would become intact without it.
        roster.giveUpIfIncomplete(now, lastMissing());
        notifier.sendPodFacts(now);
        if (failures.recordBurns(now)) {
            formation.burnt(now.nowNanos());
        }
        if (epoch.isBurntWithoutRoster()) {
            // When the epoch burnt before this replica became the leader and learnt its members, the next one may begin
            // in this evaluation. The cases are opened now, because the agents' reports of failed members are dropped
            // with their epoch.
            failures.updateCases(now);
        }
        // This call works out the cause of the newest incident, so it follows recordBurns, which opens that incident.
        incidents.weigh(now, workload, recovery.attempts());
        recovery.recordIncident(now);

        // When the last command has just ended, phase 3 may begin the next epoch, so the incident's timeline notes that
        // end first.
        timeline.observe(now, remediation);
    }

    /**
     * Phase 3: revises the roster, and decides how the job recovers. Only this phase makes a fuse intact or begins an
     * epoch.
     */
    private void advanceEpoch(Evaluation now) {
        failures.updateReplacements(now, remediation.abandoned());
        roster.revise(now, lastMissing());
        // The next epoch is considered last, because pending replacements of pods hold it up, and the fence has to know
        // which pods may run a command under the revised roster.
        long before = epoch.number();
        updateFence(now);
        formation.advance(now, () -> recovery.decide(now, nodes, leading));
        if (epoch.number() > before) {
            notifier.epochBegins();
            // The fence is updated again, so that the status write that stores the new epoch also tells a later leader
            // which pods may run its commands.
            updateFence(now);
            recovery.epochBegins(before, now);
        }
        runAdvice = recovery.advice(now);
    }

    private void updateFence(Evaluation now) {
        EpochMembers members = epoch.members();
        FenceInput.Epoch current = new FenceInput.Epoch(
                epoch.life(),
                epoch.isInherited(),
                hasEpoch() ? members.uids() : Set.of(),
                members::hasJoinedLate,
                epoch.ended()::mayBeExcused,
                members.hardLeaseFor(epoch.spec()),
                () -> epoch.suspicions(now.candidates()).all());
        fence.update(new FenceInput(now, epoch.spec(), current, sentSinceFenceUpdate, nodes, leading));
        sentSinceFenceUpdate = List.of();
    }

    /**
     * Returns what the members had concluded about each other at the last evaluation. When the fuse has burnt since, no
     * member counts as well or as reached by its peers, because that knowledge is from before the failure.
     */
    private Agents.Verdicts lastVerdicts() {
        boolean intact = epoch.fuse() == Fuse.INTACT;
        return state.map(last -> new Agents.Verdicts(
                        intact
                                && last.atRest()
                                && last.present().size() >= last.selected().size(),
                        intact ? last.reachedByPeers().collect(Collectors.toSet()) : Set.of(),
                        last.cases(),
                        last.faulty(),
                        last.incidents().stream().findFirst().map(Incident::at)))
                .orElse(Agents.Verdicts.NONE);
    }

    /**
     * Phase 4: sends the agents their rosters. These follow phase 2's messages about pods that have ended, so that a
     * member already knows why a pod leaves the roster.
     */
    private void notifyAgents(Evaluation now) {
        // A group can ask that its pods be Ready only while its epoch is intact. That rule goes first, because an agent
        // that has a roster and no such rule passes its readiness probe.
        notifier.sendReadinessRules(now);
        notifier.sendDismissals(now);
        notifier.repeatEnds(now);
        notifier.sendRosters(now, isExcludedNode);
    }

    /** Phase 5: updates the cases and describes the group. The other phases see new cases at the next evaluation. */
    private GroupState describe(Evaluation now) {
        SuspicionAggregator suspicions = failures.updateCases(now);
        timeline.observe(now, remediation);
        return stateBuilder
                .build(
                        now,
                        suspicions,
                        remediation.under(spec().remediation(), oldAgents.stalls()),
                        workload,
                        nodes,
                        type.ignored())
                .forNextLeader(recovery.toStore(fence.toStore(now.pods())), recovery.attempts())
                .with(recovery.pace());
    }

    private List<MissingMember> lastMissing() {
        return state.map(GroupState::missing).orElse(List.of());
    }

    /** Returns the spec as the user wrote it. */
    public GroupSpec storedSpec() {
        return type.stored();
    }

    /** Returns the spec as it applies to the group's type. */
    public GroupSpec spec() {
        return type.spec();
    }

    /**
     * Returns the spec by which the group runs. While it has {@link OldAgents}, that allows no repairs. When no restart
     * would follow a hang, it has no limit on hangs.
     */
    public GroupSpec specInForce() {
        if (oldAgents.exist()) {
            return spec().withoutRemediation();
        }
        return restarts == Restarts.AFTER_INTERRUPTIONS ? spec().withoutHangLimits() : spec();
    }

    /** Updates the spec. The settings for detecting failures take effect with the next epoch, all others at once. */
    public void spec(GroupSpec newer) {
        type.spec(newer);
        epoch.spec(specInForce());
    }

    /** Sets the state that the workload's own object shows, such as that it is suspended. */
    public void workload(WorkloadState newest) {
        workload = newest;
    }

    /** Sets the replicas that the group's workloads want, if they are known. */
    public void wanted(OptionalInt replicas) {
        wanted = replicas;
    }

    /** Sets the number of pods that the group's workloads run together, if it is known. */
    public void statedSize(OptionalInt pods) {
        type.statedSize(pods);
    }

    /** Sets the source of the nodes' states, by name. */
    public void nodes(Function<String, NodeState> states) {
        nodes = states;
    }

    /** Sets the test for whether a node has opted out of repairs, by name. */
    public void excludedNodes(Predicate<String> test) {
        isExcludedNode = test;
    }

    /** Sets whether this replica holds the leader's Lease at the next evaluation. */
    public void leading(boolean now) {
        leading = now;
    }

    /**
     * Returns, by pod UID, the last evaluation's {@link RunAdvice} for each supervisor that its pod got through the
     * label {@code fusebox.dev/run}. The message tells the supervisor how the workload behaves, and when to exit.
     */
    public Map<String, RunAdvice> advice() {
        return runAdvice;
    }

    /**
     * Takes what the repair planner has decided and done, for the next evaluation. Returns whether that has changed.
     */
    public boolean remediation(RemediationView newest) {
        boolean changed = !newest.equals(remediation);
        remediation = newest;
        return changed;
    }

    /** Records that this epoch and fuse are persisted on the API server. */
    public void confirmed(EpochState life) {
        epoch.persisted().confirmed(life);
    }

    /**
     * Records when the API server last stored a new epoch or fuse of any group. Such a write shows that the API server
     * works, so that this group's pending write is only queued.
     */
    public void apiServerStored(long atNanos) {
        epoch.persisted().apiServerStored(atNanos);
    }

    /** Returns whether the current epoch and fuse are persisted on the API server. */
    public boolean isConfirmed() {
        return epoch.persisted().matches(epoch.life());
    }

    /** Returns the current epoch, 0 before the first. */
    public long epoch() {
        return epoch.number();
    }

    /** Records that a member's command has failed in the current epoch or an earlier one. */
    public void commandFailed(PodFact pod, CommandFailure failure, long nowNanos) {
        incidents.commandFailed(pod, failure, nowNanos);
    }

    /** Records a member's report about the application's progress in the current epoch. */
    public void progressReported(ProgressReport report, long nowNanos) {
        incidents.progressReported(report, nowNanos);
        recovery.progressReported(report, nowNanos);
    }

    /** Records a member's first training step of an epoch. Returns whether the status changes. */
    public boolean firstStepReported(String uid, FirstStep first, long nowNanos) {
        return first.getGroupEpoch().getEpoch() == epoch.number()
                && epoch.members().uids().contains(uid)
                && timeline.firstStepReported(first, nowNanos);
    }

    /** Returns the fence, which knows until when each pod's command may still run. */
    public Fence fence() {
        return fence;
    }

    /**
     * Answers an agent that asks the operator to confirm that its pod is still in contact. True lets the pod's command
     * run on for a limited time. See {@link CommandDeadlines#confirm}.
     */
    public boolean confirm(String uid, boolean podExists, ContactRequest request, long nowNanos) {
        return fence.confirm(uid, podExists, request, nowNanos);
    }

    /**
     * Records a member's report that it has stopped confirming that another pod is in contact. Such a member is called
     * a witness of that pod, whose command needs these confirmations to keep running. The fence uses this to work out
     * when that pod's command must have been killed.
     */
    public void onLastAnswer(String witness, LastAnswer last, long nowNanos) {
        fence.onLastAnswer(witness, last, nowNanos);
    }

    /**
     * Returns the tracker that says what was last chosen to recover the job, such as a new pod, and takes the results.
     */
    public RecoveryTracker recovery() {
        return recovery;
    }

    /** Records that the agent in the pod with the given UID has connected to the operator anew. */
    public void reattached(String uid) {
        notifier.reattached(uid);
        formation.reattached(uid);
    }

    /**
     * Returns the messages about a changed pod that cannot wait. While many pods of a large group change, the caller
     * puts off the evaluation and sends only these. The result is empty if the evaluation must not be put off. See
     * {@link AgentNotifier#aheadOfEvaluation}.
     */
    public Optional<List<AgentPush>> aheadOfEvaluation(PodFact pod) {
        return notifier.aheadOfEvaluation(pod);
    }

    /**
     * Returns whether changes to the given number of pods could let the group begin or complete the forming of an
     * epoch. While many pods of a large group change, its evaluation is put off unless they could.
     */
    public boolean mayMoveOn(int changedPods) {
        return switch (epoch.phase()) {
            case GATHERING -> changedPods >= formation.lacking();
            case INTACT, AWAITING_RESUME -> false;
            case TAKING_OVER, FORMING, REPLACING_PODS -> true;
        };
    }

    /** Returns whether an epoch is under way. */
    public boolean hasEpoch() {
        return epoch.phase().hasEpoch();
    }

    /** Returns the number of members of the current epoch, or of the last one. */
    public int memberCount() {
        return epoch.members().uids().size();
    }

    /** Returns the group's state as of the last evaluation. */
    public Optional<GroupState> state() {
        return state;
    }

    /** Returns the messages that tell the members' agents that their group was deleted. */
    public List<AgentPush> removed() {
        return notifier.dismissAll();
    }

    /** Returns and clears the events since the last call. */
    public List<HealthEvent> drainEvents() {
        List<HealthEvent> taken = events;
        events = new ArrayList<>();
        return taken;
    }
}

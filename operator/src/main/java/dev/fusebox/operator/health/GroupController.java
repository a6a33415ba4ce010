package dev.fusebox.operator.health;

import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.barrier.CommandDeadlines;
import dev.fusebox.operator.health.barrier.Fence;
import dev.fusebox.operator.health.barrier.FenceInput;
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
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.recovery.Agents;
import dev.fusebox.operator.health.start.AvailabilityTracker;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.operator.health.suspicion.OpenFailureCases;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.operator.health.tracking.RecoveryTracker;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WorkloadState;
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
import java.util.stream.Collectors;

/**
 * The state machine of one group: forms epochs from live members, keeps the roster in line with the pods, and records
 * burns. It is level-triggered: each evaluation starts from the current pods and reports, so their order of arrival
 * does not matter. This class has the order of the steps, and each package below has its own state. Not thread-safe;
 * time is an argument.
 */
public final class GroupController {
    private final AgentStates agentStates;
    private final CommandBarrier barrier;
    private final CommandDeadlines fence;
    private final IncidentTracker incidents;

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
    private OptionalInt wanted = OptionalInt.empty();
    private boolean leading = true;
    /** The messages of which the fence has yet to learn. */
    private List<AgentPush> sent = List.of();

    private Optional<GroupState> state = Optional.empty();
    private Map<String, RunAdvice> advice = Map.of();

    /**
     * Creates a controller that continues from the stored status.
     *
     * @param stored the stored status; {@code (0, NONE)} for a new group
     * @param agentStates the agents' reports
     */
    public GroupController(GroupSpec spec, RestoredStatus stored, AgentStates agentStates, long nowNanos) {
        OpenFailureCases cases = new OpenFailureCases(stored.cases());
        this.agentStates = agentStates;
        this.fence = new CommandDeadlines(spec.key(), stored.fence(), agentStates, nowNanos);
        this.barrier = new CommandBarrier(spec.key(), agentStates, fence);
        this.epoch = new CurrentEpoch(spec, stored.life(), agentStates, cases, nowNanos);
        TimeLostTracker timeLost = new TimeLostTracker(stored.timeLost(), stored.hasStep() ? epoch.number() : 0);
        this.incidents = new IncidentTracker(epoch, agentStates, stored.incidents(), timeLost);
        if (stored.incidents().stream().anyMatch(last -> last.epoch() == epoch.number() && last.replacingPods())) {
            epoch.replacements().begin(nowNanos);
        }
        this.takeover = new EpochTakeover(epoch, agentStates, barrier, incidents::firstError);
        this.roster = new RosterReviser(epoch, barrier);
        this.failures = new FailureRecorder(epoch, cases, incidents);
        this.timeline = new RecoveryRecorder(epoch, agentStates, cases, incidents);
        this.formation = new EpochFormation(epoch, agentStates, barrier, nowNanos);
        this.notifier = new AgentNotifier(epoch, agentStates, cases);
        this.recovery = new RecoveryTracker(epoch, incidents, barrier, fence, this::lastVerdicts, stored.attempts());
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
        GroupPods pods = GroupPods.of(all, epoch.spec(), agentStates, wanted);
        Evaluation now = Evaluation.of(pods, nodesGone, nowNanos, wall);
        identifyEpoch(now);
        observeFailures(now);
        advanceEpoch(now);
        notifyAgents(now);
        state = Optional.of(describe(now));
        events.addAll(now.events());
        sent = List.copyOf(now.pushes());
        return sent;
    }

    /** Phase 1: finds out which epoch is current, and who its members are. */
    private void identifyEpoch(Evaluation now) {
        // Before any change of epoch or fuse, so that the wait for a write counts from that change.
        epoch.persisted().update(epoch.life(), now.nowNanos());
        incidents.observeRun(now.pods());
        // Before a new burn takes the place of a stored incident.
        recovery.recordIncident(now);
        takeover.update(now);
    }

    /** Phase 2: learns what has failed in that epoch. The roster still has the members whose pods have ended. */
    private void observeFailures(Evaluation now) {
        // Before the facts: members that hear of a pod's end stop waiting for it, and the epoch would become intact.
        roster.giveUpIfIncomplete(now, lastMissing());
        notifier.sendPodFacts(now);
        if (failures.recordBurns(now)) {
            formation.burnt(now.nowNanos());
        }
        if (epoch.isBurntWithoutRoster()) {
            // The next epoch may begin in this evaluation, and the verdicts of this one end with it.
            failures.updateCases(now);
        }
        // After the burn, which creates the incident.
        incidents.weigh(now, workload, recovery.attempts());
        recovery.recordIncident(now);

        // Before the next epoch begins, which may happen in the evaluation in which the last command has ended.
        timeline.observe(now, remediation);
    }

    /** Phase 3: changes the members, or moves on. Only this phase makes a fuse intact or begins an epoch. */
    private void advanceEpoch(Evaluation now) {
        failures.updateReplacements(now, remediation.abandoned());
        roster.revise(now, lastMissing());
        // Last: pending replacements hold up the next epoch, and the barrier tracks the commands of the revised roster.
        long before = epoch.number();
        updateFence(now);
        formation.advance(now, () -> recovery.decide(now, nodes, leading));
        if (epoch.number() > before) {
            notifier.epochBegins();
            // The write that stores the epoch has its commands too.
            updateFence(now);
            recovery.epochBegins(before, now);
        }
        advice = recovery.advice(now);
    }

    private void updateFence(Evaluation now) {
        EpochMembers members = epoch.members();
        FenceInput.Epoch current = new FenceInput.Epoch(
                epoch.life(),
                epoch.isInherited(),
                hasEpoch() ? members.uids() : Set.of(),
                members::hasJoinedLate,
                epoch.ended()::mayBeExcused,
                members.hardLeaseFor(spec(), agentStates::predatesHardLeases),
                () -> epoch.suspicions(now.candidates()).all());
        fence.update(new FenceInput(now, spec(), current, sent, nodes, leading));
        sent = List.of();
    }

    /** When the fuse has burnt in this evaluation, the last one's word that members are well no longer holds. */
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

    /** Phase 4: tells the agents. These messages follow the facts, so a member knows why a pod leaves the roster. */
    private void notifyAgents(Evaluation now) {
        // First, because an agent that has a roster and no rule is ready.
        notifier.sendReadinessRules(now);
        notifier.sendDismissals(now);
        notifier.repeatEnds(now);
        notifier.sendRosters(now);
    }

    /** Phase 5: updates the cases and describes the group. The other phases see new cases at the next evaluation. */
    private GroupState describe(Evaluation now) {
        SuspicionAggregator suspicions = failures.updateCases(now);
        timeline.observe(now, remediation);
        return stateBuilder
                .build(now, suspicions, remediation, workload, nodes)
                .forNextLeader(fence.toStore(now.pods()), recovery.attempts());
    }

    private List<MissingMember> lastMissing() {
        return state.map(GroupState::missing).orElse(List.of());
    }

    /** Returns the current spec. */
    public GroupSpec spec() {
        return epoch.spec();
    }

    /** Updates the spec. Detection settings take effect with the next epoch, all others at once. */
    public void spec(GroupSpec newer) {
        epoch.spec(newer);
    }

    public void workload(WorkloadState newest) {
        workload = newest;
    }

    /** Sets the replicas that the group's workloads want, if they are known. */
    public void wanted(OptionalInt replicas) {
        wanted = replicas;
    }

    /** Sets the source of the nodes' states, by name. */
    public void nodes(Function<String, NodeState> states) {
        nodes = states;
    }

    /** Sets whether this replica holds the leader's Lease at the next evaluation. */
    public void leading(boolean now) {
        leading = now;
    }

    /** Returns the advice of the last evaluation for the commands that a label wraps, by pod UID. */
    public Map<String, RunAdvice> advice() {
        return advice;
    }

    /** Stores the repair state for the next evaluation. Returns whether it changed. */
    public boolean remediation(RemediationView newest) {
        boolean changed = !newest.equals(remediation);
        remediation = newest;
        return changed;
    }

    /** Records that this epoch and fuse are persisted on the API server. */
    public void confirmed(EpochState life) {
        epoch.persisted().confirmed(life);
    }

    /** Records when the API server last stored a new epoch or fuse of any group. */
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

    /** Records a member's first step of an epoch. Returns whether the status changes. */
    public boolean firstStepReported(String uid, FirstStep first, long nowNanos) {
        return first.getGroupEpoch().getEpoch() == epoch.number()
                && epoch.members().uids().contains(uid)
                && timeline.firstStepReported(first, nowNanos);
    }

    /** Returns what is known of the ends of the group's commands. */
    public Fence fence() {
        return fence;
    }

    /** See {@link CommandDeadlines#confirm}. */
    public boolean confirm(String uid, boolean podExists, ContactRequest request, long nowNanos) {
        return fence.confirm(uid, podExists, request, nowNanos);
    }

    public void onLastAnswer(String witness, LastAnswer last, long nowNanos) {
        fence.onLastAnswer(witness, last, nowNanos);
    }

    /** Returns the tracker that has the recovery table's latest actions, and takes their results. */
    public RecoveryTracker recovery() {
        return recovery;
    }

    /** Records that the agent has a new stream. */
    public void reattached(String uid) {
        notifier.reattached(uid);
        formation.reattached(uid);
    }

    /** See {@link AgentNotifier#aheadOfEvaluation}. */
    public Optional<List<AgentPush>> aheadOfEvaluation(PodFact pod) {
        return notifier.aheadOfEvaluation(pod);
    }

    /** Returns whether input about that many pods since the last evaluation could move the group to another phase. */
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

    /** Returns the dismissals to send to the members of a deleted group. */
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

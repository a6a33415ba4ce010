package dev.fusebox.operator.health.job.tracking;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.incident.AttemptRecorder;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.incident.LearntLimits;
import dev.fusebox.operator.health.incident.ProgramFailure;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.OldAgents;
import dev.fusebox.operator.health.job.barrier.AwaitedPod;
import dev.fusebox.operator.health.job.barrier.CommandBarrier;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.job.pace.Departures;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.pace.PaceTracker;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.job.recovery.Agents;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Commands;
import dev.fusebox.operator.health.job.recovery.Nodes;
import dev.fusebox.operator.health.job.recovery.Observation;
import dev.fusebox.operator.health.job.recovery.RecoveryStalls;
import dev.fusebox.operator.health.job.recovery.RecoveryState;
import dev.fusebox.operator.health.job.recovery.RecoveryTable;
import dev.fusebox.operator.health.job.recovery.RepairResults;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Drives the recovery of one FailureGroup's job. Each time the operator evaluates the group, this class gathers the
 * facts, asks the {@link RecoveryTable} whether to restart the commands, replace a pod or give up, and keeps the
 * table's state and latest actions. The group's controller, the repair planner and the status read them here. Not
 * thread-safe.
 */
public final class RecoveryTracker {
    private final CurrentEpoch epoch;
    private final OldAgents oldAgents;
    private final IncidentTracker incidents;
    private final CommandBarrier barrier;
    private final Fence fence;
    private final Supplier<Agents.Verdicts> verdicts;
    private final AttemptRecorder recorder;
    private final LearntLimits limits;
    private final PaceTracker pace;

    private Nodes nodes = new ObservedNodes(new ClusterFacts(), node -> NodeState.NOT_READY, 0);
    private ClusterFacts cluster = new ClusterFacts();
    private RepairResults repairs = RepairResults.NONE;
    private boolean leading = true;

    /** Whether the API server is known to hold no {@code status.fence}, and this leader is about to write none. */
    private boolean noFenceStored;

    private RecoveryState state;
    private Actions actions = Actions.NONE;
    private Departures departures = Departures.NONE;

    /**
     * Creates a tracker that continues from the attempts and the pace that the status has stored. {@code barrier} knows which
     * commands of the last epoch have not ended, and {@code fence} until when they may run.
     *
     * @param verdicts which pods the agents had declared failed at the last evaluation
     */
    public RecoveryTracker(
            CurrentEpoch epoch,
            OldAgents oldAgents,
            IncidentTracker incidents,
            CommandBarrier barrier,
            Fence fence,
            Supplier<Agents.Verdicts> verdicts,
            Attempts stored,
            Pace storedPace) {
        this.epoch = epoch;
        this.oldAgents = oldAgents;
        this.incidents = incidents;
        this.barrier = barrier;
        this.fence = fence;
        this.verdicts = verdicts;
        this.recorder = new AttemptRecorder(epoch, incidents);
        this.limits = new LearntLimits(epoch, incidents);
        this.pace = new PaceTracker(storedPace);
        this.state = RecoveryState.restored(stored, incidents.showsProgress(), epoch.isInherited());
    }

    /** Sets the source of the nodes and their Leases. */
    public void cluster(ClusterFacts facts) {
        cluster = facts;
    }

    /**
     * Takes the repair planner's results for the table's actions, such as a refused eviction. Returns whether that has
     * changed.
     */
    public boolean repairs(RepairResults newest) {
        boolean changed = !newest.equals(repairs);
        repairs = newest;
        return changed;
    }

    /**
     * Records that the status now stores the decision, made in that epoch, to leave the job to its workload's
     * controller. That decision can let commands run on without Fusebox. They get that order only once it is stored,
     * because a new leader of the operator could otherwise give their ranks (their numbers in the job) to other pods.
     */
    public void handOverStored(long number) {
        if (number == epoch.number()) {
            state = state.afterHandOverStored();
        }
    }

    /**
     * Returns the fence's record for the status; none while a pod may step aside at an order. A new leader then takes
     * each pod that it does not hear for one that runs without a lease.
     */
    public Optional<StoredFence> toStore(Optional<StoredFence> record) {
        Optional<StoredFence> kept = record.filter(_ -> state.orderedAside().isEmpty());
        noFenceStored &= kept.isEmpty();
        return kept;
    }

    /** Records that the stored status has no fence. Returns whether an order has waited for that. */
    public boolean storedWithoutFence() {
        boolean waited = !noFenceStored && !state.orderedAside().isEmpty();
        noFenceStored = true;
        return waited;
    }

    /** Records an agent's report about the job's progress in the current epoch. */
    public void progressReported(ProgressReport report, long nowNanos) {
        limits.progressReported(report, nowNanos);
        state = state.afterReport(report, nowNanos);
    }

    /** Records the counters of the pod with that UID. The next evaluation shows what follows from them. */
    public void paceReported(String uid, PaceReport report) {
        pace.reported(uid, report);
    }

    /** Adds the newest incident to the job's attempts, as far as it is known now. */
    public void recordIncident(Evaluation now) {
        state = state.with(recorder.update(state.attempts(), now));
    }

    /**
     * Asks the table, and returns what the next epoch has to wait for.
     *
     * @param nodeStates the state of each node, by name
     * @param holdsLease whether this replica holds the leader's Lease
     */
    public Optional<String> decide(Evaluation now, Function<String, NodeState> nodeStates, boolean holdsLease) {
        nodes = new ObservedNodes(cluster, nodeStates, now.nowNanos());
        leading = holdsLease;
        if (limits.update(now)) {
            state = state.forAnotherJob();
            pace.forAnotherJob();
        }
        departures = pace.update(scene(now));
        RecoveryTable.Outcome outcome = RecoveryTable.COMPLETE.decide(
                state, observe(now, epoch.phase().hasEpoch() ? List.of() : barrier.unended(now.pods())));
        state = outcome.state();
        actions = outcome.actions();
        now.events().addAll(actions.events());
        actions.strongest().ifPresent(incidents::remedyChosen);
        return actions.epochWaitsFor();
    }

    /**
     * Tells the epoch that has just begun how the one before it ended, and how long the job's healthy pauses can be, so
     * that agents do not take them for hangs.
     */
    public void epochBegins(long previous, Evaluation now) {
        Observation seen = observe(now, List.of());
        epoch.members()
                .announce(incidents.firstError(previous), incidents.blame(!operatorAloneCounts(seen.commands())));
        recorder.epochBegins(now.nowNanos());
        limits.epochBegins();
        state = state.afterEpochBegan(seen);
    }

    /**
     * Returns whether the new epoch's supervisors are told that no pod was at fault. A supervisor pauses before its
     * next start when its pod is at fault again, and cannot tell that the job got further. So the operator alone counts
     * the failures, and chooses the pauses, when the job has worked or its last epoch has reported training steps, the
     * user has set no limit, and the operator can end the job itself by telling all supervisors to exit.
     */
    private boolean operatorAloneCounts(Commands commands) {
        boolean hadSteps = state.attempts()
                .runs()
                .limit(1)
                .anyMatch(last -> last.attempt().run().step().isPresent());
        return (hadSteps || state.attempts().hasWorked()) && commands.canBeHandedOver() && commands.userLimit() == 0;
    }

    /**
     * Returns, by pod UID, the messages that tell the supervisors how the workload behaves and when to exit. Only a
     * supervisor that was added through the label {@code fusebox.dev/run} gets one.
     */
    public Map<String, RunAdvice> advice(Evaluation now) {
        Map<String, RunAdvice> advice = new HashMap<>(AdviceComposer.compose(
                observe(now, List.of()), actions, epoch.reports().agentStates()));
        // While the status may still list a pod as one that holds a lease, it gets no order to step aside.
        if (!noFenceStored) {
            state.orderedAside()
                    .forEach(uid -> advice.computeIfPresent(
                            uid,
                            (_, order) -> order.getAction() == RunAdvice.Action.STEP_ASIDE
                                    ? order.toBuilder()
                                            .setAction(RunAdvice.Action.WAIT)
                                            .build()
                                    : order));
        }
        return advice;
    }

    /** Returns why the recovery needs a person. {@code awaited} is what the group waits for, as a clause. */
    public Stalls stalls(Evaluation now, String awaited) {
        return RecoveryStalls.of(state, observe(now, List.of()), recorder.runSeconds(state.attempts(), now), awaited);
    }

    public Actions actions() {
        return actions;
    }

    public Attempts attempts() {
        return state.attempts();
    }

    public Pace pace() {
        return pace.shown();
    }

    private PaceTracker.Scene scene(Evaluation now) {
        return new PaceTracker.Scene(
                epoch.spec(),
                epoch.fuse() == Fuse.INTACT ? OptionalLong.of(epoch.number()) : OptionalLong.empty(),
                epoch.members().uids(),
                now.pods(),
                incidents.timeLost().lastSeconds(),
                cluster,
                now.wall());
    }

    private Observation observe(Evaluation now, List<AwaitedPod> unended) {
        List<String> unkillable = unended.stream()
                .filter(AwaitedPod::outlivesItsKill)
                .map(AwaitedPod::name)
                .toList();
        Optional<ProgramFailure> failure = incidents.programFailure();
        return new Observation(
                now.nowNanos(),
                now.wall(),
                leading,
                epoch.spec(),
                new Observation.Epoch(
                        epoch.number(),
                        epoch.fuse(),
                        epoch.phase(),
                        epoch.members().uids(),
                        incidents.burntAsLifeless()),
                now.pods(),
                new ObservedAgents(epoch, oldAgents.exist(), incidents, verdicts, now.nowNanos()),
                nodes,
                new Observation.Barrier(unkillable.size() < unended.size(), unkillable, fence),
                new Observation.FailureReport(
                        failure.map(ProgramFailure::podName).orElse(""),
                        failure.map(ProgramFailure::exitCode).orElse(0),
                        failure.filter(ProgramFailure::killed).isPresent(),
                        failure.filter(ProgramFailure::requested).isPresent(),
                        recorder.suspects()),
                repairs,
                departures);
    }
}

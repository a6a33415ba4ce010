package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Remedy;
import dev.fusebox.operator.health.job.recovery.Rung;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the record of a group's latest failure up to date, so that users and the rules for recovery learn what caused
 * it.
 *
 * <p>Each agent reports a burn to the operator. This class opens an {@link OpenIncident} at the first report, and
 * revises its cause as more evidence arrives, because the pod that reports first has often failed only because another
 * did. Earlier incidents are kept only in the FailureGroup's status.
 *
 * <p>Two kinds of incident must not affect a job. When the burn was only part of a suspension or deletion of the whole
 * job, the incident is withdrawn, so that the status omits it. When the job has been created again under the same name,
 * the incident belongs to an earlier {@link WorkloadRun}, and the new commands are told nothing of it. Not thread-safe.
 */
public final class IncidentTracker {
    /**
     * For this long after a burn, its incident can be withdrawn as part of a stop of the whole job. A controller that
     * suspends a job deletes all pods within this time of the burn that the first deletion causes.
     */
    private static final long JOB_STOP_NANOS = 10_000_000_000L;

    /**
     * Each group is evaluated at least this often, so the rest of a longer gap is time in which the operator did not
     * run (a stall).
     */
    private static final long MAX_EVALUATION_GAP_NANOS = 5_000_000_000L;

    /**
     * A container's end that was seen up to this long before a burn may have caused it. An earlier end is not the
     * cause, because the epoch went on after it, as when an agent was killed and came back.
     */
    private static final long CONTAINER_END_BEFORE_BURN_NANOS = 10_000_000_000L;

    /**
     * A container's end that is seen up to this long after a burn may have caused it, because the kubelet needs seconds
     * to report it. A later end is a consequence of the burn.
     */
    private static final long CONTAINER_END_AFTER_BURN_NANOS = 10_000_000_000L;

    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final TimeLostTracker timeLost;
    /** The epoch that the status had when this leader of the operator took over. */
    private final long storedEpoch;

    private Optional<OpenIncident> newest;

    /** By epoch number, the evidence about the current epoch and about the epoch of the newest incident. */
    private final Map<Long, EpochEvidence> evidence = new TreeMap<>();

    /**
     * The job in which the newest incident happened, as opposed to a later one of the same name; empty until the first
     * evaluation.
     */
    private Optional<WorkloadRun> run = Optional.empty();

    /** Whether the job has been created again since the newest incident. */
    private boolean runIsOver;

    /**
     * Whether the command's error in the stored incident may belong to an earlier job of the same name. The error is
     * then ignored, so that a new job is not ended for the failures of the old one.
     */
    private boolean errorMayBeInherited;

    private Optional<Long> lastEvaluationNanos = Optional.empty();

    /**
     * For how long the operator has stalled since the newest incident. That time does not count towards
     * {@link #JOB_STOP_NANOS}, because a stalled operator cannot learn that the job was stopped.
     */
    private long stalledNanos;

    /** Creates a tracker that continues the first of the stored incidents, which come newest first. */
    public IncidentTracker(
            CurrentEpoch epoch, AgentStates agentStates, List<Incident> stored, TimeLostTracker timeLost) {
        this.epoch = epoch;
        this.agentStates = agentStates;
        this.timeLost = timeLost;
        this.storedEpoch = epoch.number();
        this.newest = stored.stream().findFirst().map(last -> OpenIncident.restored(last, evidenceOf(last.epoch())));
    }

    public void commandFailed(PodFact pod, CommandFailure failure, long nowNanos) {
        EpochEvidence known = evidenceOf(failure.getGroupEpoch().getEpoch());
        known.add(pod, false);
        known.add(CommandReport.of(pod, failure, nowNanos));
    }

    public void progressReported(ProgressReport report, long nowNanos) {
        timeLost.record(report, nowNanos);
        evidenceOf(report.getGroupEpoch().getEpoch()).add(report, nowNanos);
    }

    /**
     * Opens an incident at the first report of a burn, and returns the agents' reports of the current epoch's burn.
     * When agents report a burn of the previous epoch that the last leader could not store, that burn gets its incident
     * too.
     */
    public List<GroupReport> recordBurns(Evaluation now) {
        Set<String> reporters = PodUids.uids(now.candidates());
        reporters.addAll(epoch.members().uids());
        long last = epoch.number() - 1;
        if (last >= Math.max(1, storedEpoch)
                && newest.filter(known -> known.epoch >= last).isEmpty()) {
            open(last, burns(last, reporters), now);
        }
        List<GroupReport> burns = burns(epoch.number(), reporters);
        if (!burns.isEmpty() && epoch.fuse() != Fuse.BURNT) {
            timeLost.burnt(epoch.number(), epoch.size(now.candidates()), now);
            open(epoch.number(), burns, now);
        }
        // When a member was cut off, it reports the burn only once it is back, possibly in a later epoch. So the
        // incident's number of other members that have learnt of the burn is updated each time.
        newest.ifPresent(incident -> {
            incident.failedMembers().forEach(reporters::remove);
            incident.count(burns(incident.epoch, reporters));
        });
        return burns;
    }

    private List<GroupReport> burns(long number, Set<String> uids) {
        GroupEpoch ended = epoch.groupEpoch().toBuilder().setEpoch(number).build();
        return uids.stream()
                .flatMap(uid -> agentStates.burn(uid, ended).map(ReceivedBurn::report).stream())
                .toList();
    }

    /**
     * Opens the incident of an epoch, if a burn of it was reported. The status shows how much time each failure has
     * cost. That time is counted from the job's last progress, or from when the failed pod was last heard, because the
     * job may have stopped working well before the burn.
     */
    private void open(long number, List<GroupReport> burns, Evaluation now) {
        if (burns.isEmpty()) {
            return;
        }
        OpenIncident incident = OpenIncident.of(number, burns, evidenceOf(number), now);
        newest = Optional.of(incident);

        run = Optional.of(WorkloadRun.of(now.pods().all()));
        runIsOver = false;
        errorMayBeInherited = false;
        lastEvaluationNanos = Optional.empty();
        stalledNanos = 0;
        addBurns(incident, now);
        timeLost.awaitsProgressSince()
                .map(since -> Duration.between(since, now.wall()).toMillis())
                .filter(ageMillis -> ageMillis > 0)
                .flatMap(ageMillis -> ReportedValues.before(now.nowNanos(), ageMillis))
                .ifPresent(nanos -> incident.timeline.set(TimelineEvent.LAST_PROGRESS, nanos));
        Map<TimelineEvent, Long> times =
                Explanation.of(incident.burn, incident.evidence).times();
        Stream.of(TimelineEvent.LAST_PROGRESS, TimelineEvent.LAST_HEARD)
                .flatMap(event -> Stream.ofNullable(times.get(event)))
                .forEach(nanos -> timeLost.beganBy(number, nanos, now));
    }

    private void addBurns(OpenIncident incident, Evaluation now) {
        GroupEpoch ended =
                epoch.groupEpoch().toBuilder().setEpoch(incident.epoch).build();
        now.byUid().forEach((uid, pod) -> {
            agentStates.burn(uid, ended).ifPresent(burn -> incident.add(uid, burn));
            if (incident.burn.getSubjectsList().contains(uid)) {
                incident.evidence.add(pod, false);
            }
        });
    }

    /**
     * Collects the evidence of this evaluation, and explains the newest incident again. That goes on after the next
     * epoch has begun, because reports can arrive late.
     *
     * @param workload what the workload's own object says, such as that it is suspended
     * @param attempts the job's earlier epochs, with the action that the recovery took after each
     */
    public void weigh(Evaluation now, WorkloadState workload, Attempts attempts) {
        evidence.keySet().removeIf(known -> known != epoch.number() && of(known).isEmpty());
        EpochEvidence current = evidenceOf(epoch.number());
        current.firstToLeave = current.firstToLeave.or(epoch.ended()::firstToLeave);
        Set<String> members = epoch.members().uids();
        now.pods().all().stream().filter(pod -> members.contains(pod.uid())).forEach(pod -> current.add(pod, true));
        evidence.values().forEach(known -> known.addEndedPods(now.byUid(), now.nowNanos()));
        if (of(epoch.number()).isPresent() && !members.isEmpty()) {
            current.addVerdicts(epoch.suspicions(now.candidates()), now.nowNanos());
            GroupEpoch burnt = epoch.groupEpoch();
            members.forEach(uid -> agentStates.members(uid, burnt).forEach(report -> current.add(uid, report)));
            members.forEach(uid -> agentStates.votes(uid, burnt).stream()
                    .filter(vote -> current.members.containsKey(vote.getSubject()))
                    .forEach(vote -> current.votes.add(uid, vote)));
        }
        newest.ifPresent(incident -> addBurns(incident, now));
        List<PodFact> selected = now.pods().selected();
        if (epoch.isPairWithBrokenLink(selected, now.nowNanos())) {
            newest.ifPresent(incident -> incident.evidence.addBrokenLink(
                    selected.stream().map(PodFact::uid).toList()));
        }
        // Two names would read as the two ends of one link.
        List<String> cut =
                List.copyOf(epoch.cutFromPeers(selected, now.nowNanos()).keySet());
        newest.filter(incident -> cut.size() != 2 && cut.stream().anyMatch(incident.evidence::hasReported))
                .ifPresent(incident -> incident.evidence.addBrokenLink(cut));
        // When the recovery has gone beyond a restart of the commands, by replacing a pod or by leaving the job to its
        // workload's controller, the cause is final, because the exits that follow are caused by Fusebox itself.
        newest.filter(incident -> incident.evidence.changed
                        && attempts.of(incident.epoch)
                                        .flatMap(Attempts.Entry::next)
                                        .orElse(Rung.RESTART)
                                == Rung.RESTART)
                .ifPresent(incident -> {
                    incident.explain();
                    // When the job has made no progress since a command failed, the lost time counts from that failure
                    // at the latest, unless the incident was restored from the status.
                    Optional.ofNullable(incident.explanation.times().get(TimelineEvent.COMMAND_FAILED))
                            .filter(nanos -> !incident.isRestored() && timeLost.hasMadeNoProgressSince(nanos))
                            .ifPresent(nanos -> timeLost.beganBy(incident.epoch, nanos, now));
                    incident.countError(attempts);
                });
        newest.ifPresent(incident -> addContainerEnds(incident, now.nowNanos()));
        if (runIsOver || workload == WorkloadState.SUSPENDED) {
            timeLost.runEnded();
        }
        lastEvaluationNanos.ifPresent(
                last -> stalledNanos += Math.max(0, now.nowNanos() - last - MAX_EVALUATION_GAP_NANOS));
        lastEvaluationNanos = Optional.of(now.nowNanos());
        // When the whole job turns out to have been stopped, the burn was no failure, and its incident is withdrawn.
        // Under reform: Manual it stays, because a person then has to start the group again, and needs to know why it
        // stopped.
        if (epoch.spec().reformsAutomatically()
                && now.nowNanos() - epoch.burntNanos() - stalledNanos <= JOB_STOP_NANOS) {
            of(epoch.number())
                    .filter(OpenIncident::mayFollowDeletion)
                    .ifPresent(incident -> incident.withdrawIfStopped(workload));
        }
    }

    /**
     * Lets the incident name a container of a failed pod that ended at about the time of the burn. When a command has
     * reported its own error, no container is named, because the error says more.
     */
    private void addContainerEnds(OpenIncident incident, long nowNanos) {
        if (incident.firstError.isPresent()) {
            incident.evidence.containerEnds.clear();
        } else if (nowNanos - epoch.burntNanos() <= CONTAINER_END_AFTER_BURN_NANOS) {
            incident.explanation
                    .members()
                    .forEach(uid -> incident.evidence.addContainerEnd(
                            uid, epoch.burntNanos() - CONTAINER_END_BEFORE_BURN_NANOS));
        }
    }

    /** Notices when the job has been created again, so that the newest incident belongs to an earlier job. */
    public void observeRun(GroupPods pods) {
        if (run.isEmpty()) {
            // A new leader assumes that the present pods belong to the job that had the stored incident. When the
            // status shows no epoch under way (NONE), the group has been without pods since, so the present ones may
            // belong to another job.
            run = Optional.of(WorkloadRun.of(epoch.fuse() == Fuse.NONE ? List.of() : pods.all()));
            // The job may also have been created again between two leaders. So the stored error counts only when a pod
            // that the incident names still exists, and belongs to the same job as a live pod.
            List<PodFact> named = newest.stream()
                    .flatMap(incident -> incident.burn.getSubjectsList().stream())
                    .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                    .toList();
            errorMayBeInherited = WorkloadRun.of(named).isSucceededBy(pods.selected());
        }
        runIsOver = runIsOver || run.orElseThrow().isSucceededBy(pods.selected());
    }

    /** Adds to the newest incident's timeline when a later epoch first has all its pods, and all are healthy. */
    public void observeMembers(boolean allHealthy, long nowNanos) {
        ofThisRun()
                .ifPresent(incident -> incident.timeline.watch(
                        TimelineEvent.WHOLE, () -> allHealthy && epoch.number() > incident.epoch, nowNanos));
    }

    public TimeLostTracker timeLost() {
        return timeLost;
    }

    /** Returns whether the burn of the given epoch has turned out to be part of a stop of the whole job. */
    public boolean isWithdrawn(long number) {
        return of(number).filter(incident -> incident.withdrawn).isPresent();
    }

    public Optional<Instant> recordedAt(long number) {
        return of(number).map(incident -> incident.at);
    }

    /**
     * Returns the command's error that caused the others in the given epoch; empty if it may belong to an earlier job
     * of the same name.
     */
    public Optional<FirstError> firstError(long number) {
        return errorOfThisRun().filter(first -> first.getEpoch() == number);
    }

    private Optional<FirstError> errorOfThisRun() {
        return ofThisRun().filter(incident -> !errorMayBeInherited).flatMap(incident -> incident.firstError);
    }

    /**
     * Lets the current epoch's incident say how the job is recovered, such as by a new pod, and by which rule. When
     * several rules match over time, it keeps the first of those with the most disruptive action.
     */
    public void remedyChosen(Remedy remedy) {
        of(epoch.number())
                .filter(incident ->
                        incident.remedy.stream().allMatch(known -> known.rung().compareTo(remedy.rung()) < 0))
                .ifPresent(incident -> incident.remedy = Optional.of(remedy));
    }

    /** Returns whether the agents have ended the current epoch because no process showed a sign of life. */
    public boolean burntAsLifeless() {
        return ofThisRun()
                .filter(last -> last.epoch == epoch.number() && last.burn.getLifelessLimitSeconds() > 0)
                .isPresent();
    }

    /** Returns whether the job is known to have made progress before its last incident. */
    public boolean showsProgress() {
        return timeLost.awaitsProgressSince().isPresent()
                || ofThisRun()
                        .filter(last -> last.timeline.has(TimelineEvent.LAST_PROGRESS))
                        .isPresent();
    }

    /** Returns the epoch of the newest incident, if its cause names the pod with that UID. */
    public Optional<GroupEpoch> burnAbout(String uid) {
        return newest.filter(incident ->
                        incident.explanation.cause().getSubjectsList().contains(uid))
                .map(incident ->
                        epoch.groupEpoch().toBuilder().setEpoch(incident.epoch).build());
    }

    /** Returns how the job's own program has ended the current epoch; empty if it runs, or something else has. */
    public Optional<ProgramFailure> programFailure() {
        return ofThisRun().filter(incident -> incident.epoch == epoch.number()).flatMap(ProgramFailure::of);
    }

    /**
     * Returns the message that tells each pod's supervisor what caused the newest incident and which pods are at fault.
     * Empty unless failures of commands ended that epoch.
     *
     * @param usesUpRestarts false if no supervisor shall count the failure against its {@code --restarts}
     */
    public Optional<Blame> blame(boolean usesUpRestarts) {
        return ofThisRun()
                .flatMap(incident -> incident.explanation
                        .finding()
                        .map(found -> Blame.newBuilder()
                                .setEpoch(incident.epoch)
                                .setCause(incident.text())
                                .addAllCharged(usesUpRestarts ? found.atFault() : List.of())
                                .setUnsettled(usesUpRestarts && !found.settled())
                                .setUnclear(found.kind() == Finding.Kind.UNCLEAR)
                                .build()));
    }

    /**
     * Returns the reason for the condition Stalled when the same error has repeated as often as {@code --give-up-after}
     * allows. The reason lasts through the following epoch, which tells the supervisors to end the job, unless the job
     * is created again.
     */
    public Optional<RemediationView.Stall> givenUp() {
        return errorOfThisRun()
                .filter(first -> first.getGivenUp() && epoch.number() <= first.getEpoch() + 1)
                .map(first -> new RemediationView.Stall(
                        RemediationView.Stall.Kind.REPEATED_FAILURE,
                        "The command has failed " + first.getRepeats() + " times at step "
                                + first.getError().getStep()
                                + ", last in " + first.getPodName() + ", so fusebox-run ends the job."
                                + " Fix the error that kubectl fusebox why shows, and start the job again."));
    }

    /** Returns the newest incident for the status, as a list of at most one. */
    public List<Incident> describe() {
        boolean replacing = epoch.replacements().isUnderWay();
        return newest.stream().map(incident -> incident.describe(replacing)).toList();
    }

    /**
     * Returns whether all pods that the given epoch's burn names have completed successfully. An agent takes the end of
     * its application's connection (the lifeline) for a crash, so a completion can burn an epoch although nothing has
     * failed.
     */
    public boolean causedByCompletion(long number, Map<String, PodFact> pods) {
        return of(number)
                .map(incident -> incident.burn.getSubjectsList())
                .filter(uids -> !uids.isEmpty())
                .filter(uids -> uids.stream()
                        .map(pods::get)
                        .allMatch(pod ->
                                pod != null && pod.finished() && pod.failure().isEmpty()))
                .isPresent();
    }

    boolean errorMayBeInherited() {
        return errorMayBeInherited;
    }

    /** Returns the newest incident, unless it was withdrawn or the job has been created again since. */
    Optional<OpenIncident> ofThisRun() {
        return newest.filter(incident -> !runIsOver && !incident.withdrawn);
    }

    /** Returns the newest incident if the job was suspended in it. The job may resume, so its run still counts. */
    Optional<OpenIncident> ofSuspension() {
        return newest.filter(incident -> !runIsOver && incident.isWithdrawnForSuspension());
    }

    private Optional<OpenIncident> of(long number) {
        return newest.filter(incident -> incident.epoch == number);
    }

    private EpochEvidence evidenceOf(long number) {
        return evidence.computeIfAbsent(number, _ -> new EpochEvidence());
    }
}

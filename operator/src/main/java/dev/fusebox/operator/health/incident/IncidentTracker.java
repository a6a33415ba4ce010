package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.operator.health.recovery.Remedy;
import dev.fusebox.operator.health.recovery.Rung;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WorkloadState;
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

/** Tracks the newest incident of one group; earlier ones are kept only in its status. Not thread-safe. */
public final class IncidentTracker {
    /** A controller that suspends a job deletes its pods within this time of the burn that the first one causes. */
    private static final long STOP_NANOS = 10_000_000_000L;

    private final CurrentEpoch epoch;
    private final AgentStates agentStates;
    private final TimeLostTracker timeLost;
    private final long storedEpoch;

    private Optional<OpenIncident> newest;

    /** The evidence of the current epoch, and of the newest incident's. */
    private final Map<Long, EpochEvidence> evidence = new TreeMap<>();

    /** The run of the newest incident; empty for a stored one, until the first evaluation. */
    private Optional<WorkloadRun> run = Optional.empty();

    /** Whether another run has begun since the newest incident. Its commands are told nothing of that incident. */
    private boolean runIsOver;

    /** Whether the stored first error may be that of an earlier run. It then counts for nothing in this one. */
    private boolean errorMayBeInherited;

    private Optional<Long> weighedNanos = Optional.empty();

    /** For how long the operator has stalled since the newest incident. It has learnt of no stop in that time. */
    private long stalledNanos;

    /** Restores the newest incident from a stored status. */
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
     * Opens an incident at the first report of a burn, also of one in the previous epoch that the last leader could not
     * store. Returns the reports of the current epoch's burn.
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
        // A member that was cut off reports when it is back, possibly in a later epoch.
        newest.ifPresent(incident -> incident.count(burns(incident.epoch, reporters)));
        return burns;
    }

    private List<GroupReport> burns(long number, Set<String> uids) {
        GroupEpoch ended = epoch.groupEpoch().toBuilder().setEpoch(number).build();
        return uids.stream()
                .flatMap(uid -> agentStates.burn(uid, ended).map(ReceivedBurn::report).stream())
                .toList();
    }

    private void open(long number, List<GroupReport> burns, Evaluation now) {
        if (burns.isEmpty()) {
            return;
        }
        OpenIncident incident = OpenIncident.of(number, burns, evidenceOf(number), now);
        newest = Optional.of(incident);

        run = Optional.of(WorkloadRun.of(now.pods().all()));
        runIsOver = false;
        errorMayBeInherited = false;
        weighedNanos = Optional.empty();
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

    /** Collects evidence, and explains the newest incident again, also after the next epoch has begun. */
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
        // Once a pod has been replaced or the job handed over, the cause stays, because the exits that follow are none.
        newest.filter(incident -> incident.evidence.changed
                        && attempts.of(incident.epoch)
                                        .flatMap(Attempts.Entry::next)
                                        .orElse(Rung.RESTART)
                                == Rung.RESTART)
                .ifPresent(incident -> {
                    incident.explain();
                    Optional.ofNullable(incident.explanation.times().get(TimelineEvent.COMMAND_FAILED))
                            .filter(nanos -> !incident.isRestored() && timeLost.hasMadeNoProgressSince(nanos))
                            .ifPresent(nanos -> timeLost.beganBy(incident.epoch, nanos, now));
                    incident.countError(attempts);
                });
        newest.ifPresent(incident -> addContainerEnds(incident, now.nowNanos()));
        if (runIsOver || workload == WorkloadState.SUSPENDED) {
            timeLost.runEnded();
        }
        // A gap between two evaluations uses at most half the time for a stop. Only a stall makes a longer one.
        weighedNanos.ifPresent(last -> stalledNanos += Math.max(0, now.nowNanos() - last - STOP_NANOS / 2));
        weighedNanos = Optional.of(now.nowNanos());
        // The whole job was stopped. Under reform Manual the group waits for a person, who needs the incident.
        if (epoch.spec().reformsAutomatically() && now.nowNanos() - epoch.burntNanos() - stalledNanos <= STOP_NANOS) {
            of(epoch.number())
                    .filter(OpenIncident::mayFollowDeletion)
                    .ifPresent(incident -> incident.withdrawIfStopped(workload));
        }
    }

    /**
     * The kubelet reports a container's end within seconds of the burn that it causes. The epoch has survived an earlier
     * one, and a later one is a consequence. A command's own error says more than either.
     */
    private void addContainerEnds(OpenIncident incident, long nowNanos) {
        if (incident.firstError.isPresent()) {
            incident.evidence.containerEnds.clear();
        } else if (nowNanos - epoch.burntNanos() <= STOP_NANOS) {
            incident.explanation
                    .members()
                    .forEach(uid -> incident.evidence.addContainerEnd(uid, epoch.burntNanos() - STOP_NANOS));
        }
    }

    /** Notices when the pods belong to another run than the newest incident. */
    public void observeRun(GroupPods pods) {
        if (run.isEmpty()) {
            // A group loses its fuse with its last pod, so the present pods may be those of any run.
            run = Optional.of(WorkloadRun.of(epoch.fuse() == Fuse.NONE ? List.of() : pods.all()));
            // The job may have been created again since the incident. Only the pods that it names prove its run.
            List<PodFact> named = newest.stream()
                    .flatMap(incident -> incident.burn.getSubjectsList().stream())
                    .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                    .toList();
            errorMayBeInherited = WorkloadRun.of(named).isSucceededBy(pods.selected());
        }
        runIsOver = runIsOver || run.orElseThrow().isSucceededBy(pods.selected());
    }

    public TimeLostTracker timeLost() {
        return timeLost;
    }

    public boolean isWithdrawn(long number) {
        return of(number).filter(incident -> incident.withdrawn).isPresent();
    }

    public Optional<Instant> recordedAt(long number) {
        return of(number).map(incident -> incident.at);
    }

    public Optional<FirstError> firstError(long number) {
        return errorOfThisRun().filter(first -> first.getEpoch() == number);
    }

    private Optional<FirstError> errorOfThisRun() {
        return ofThisRun().filter(incident -> !errorMayBeInherited).flatMap(incident -> incident.firstError);
    }

    /** Lets the incident of the current epoch name the recovery table's row, unless it names one on as high a rung. */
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

    /** Returns how the program has ended the current epoch, if it has. */
    public Optional<ProgramFailure> programFailure() {
        return ofThisRun().filter(incident -> incident.epoch == epoch.number()).flatMap(ProgramFailure::of);
    }

    /**
     * Returns what the supervisors need to know of the newest incident, if commands caused it.
     *
     * @param charges false if the failure counts against no supervisor's restarts
     */
    public Optional<Blame> blame(boolean charges) {
        return ofThisRun().flatMap(incident -> incident.explanation.finding().map(found -> Blame.newBuilder()
                .setEpoch(incident.epoch)
                .setCause(incident.text())
                .addAllCharged(charges ? found.atFault() : List.of())
                .setUnsettled(charges && !found.settled())
                .setUnclear(found.kind() == Finding.Kind.UNCLEAR)
                .build()));
    }

    /** Returns a stall if the job was given up, until the epoch after that has ended or another run begins. */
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

    public List<Incident> describe() {
        boolean replacing = epoch.replacements().isUnderWay();
        return newest.stream().map(incident -> incident.describe(replacing)).toList();
    }

    /** Returns whether all subjects of the burn completed successfully. Completion closes a lifeline too. */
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

    Optional<OpenIncident> ofThisRun() {
        return newest.filter(incident -> !runIsOver && !incident.withdrawn);
    }

    private Optional<OpenIncident> of(long number) {
        return newest.filter(incident -> incident.epoch == number);
    }

    private EpochEvidence evidenceOf(long number) {
        return evidence.computeIfAbsent(number, unused -> new EpochEvidence());
    }
}

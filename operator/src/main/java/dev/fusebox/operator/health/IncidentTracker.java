package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.GroupReport;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Tracks the newest incident of one group; earlier ones are kept only in its status. Not thread-safe. */
final class IncidentTracker {
    private static final int MAX_NAMED = 8;

    private final long storedEpoch;
    private FirstErrorTracker errors;
    /** The evidence of the current epoch, and of the newest incident's. */
    private final Map<Long, EpochEvidence> evidence = new TreeMap<>();

    /** Has the cause that burnt the fuse; {@link #all} shows that of the finding instead. */
    private Optional<Incident> newest;

    private Optional<Finding> finding = Optional.empty();

    /** The run of the newest incident; empty for a stored one, until the first evaluation. */
    private Optional<IncidentRun> run = Optional.empty();

    /** Whether another run has begun since the newest incident. Its commands are told nothing of that incident. */
    private boolean runIsOver;

    /** Restores the newest incident from a stored status. */
    IncidentTracker(long storedEpoch, List<Incident> stored) {
        this.storedEpoch = storedEpoch;
        this.newest = stored.stream().findFirst();
        this.errors = new FirstErrorTracker(newest.flatMap(Incident::firstError));
    }

    void commandFailed(PodFact pod, CommandFailure failure, long nowNanos) {
        evidenceOf(failure.getGroupEpoch().getEpoch()).add(CommandReport.of(pod, failure, nowNanos));
    }

    /** Collects evidence, and finds the cause of the newest incident again, also after the next epoch has begun. */
    void weigh(
            long epoch,
            Set<String> members,
            Map<String, PodFact> pods,
            Supplier<SuspicionAggregator> suspicions,
            long nowNanos) {
        evidence.keySet().removeIf(known -> known != epoch && of(known).isEmpty());
        evidenceOf(epoch).addMembers(members, pods);
        evidence.values().forEach(known -> known.addEndedPods(pods, nowNanos));
        if (of(epoch).isPresent() && !members.isEmpty()) {
            evidenceOf(epoch).addVerdicts(suspicions.get(), nowNanos);
        }
        newest.ifPresent(burn -> evidenceOf(burn.epoch()).findingIfChanged(burn).ifPresent(found -> {
            finding = Optional.of(found);
            newest = Optional.of(burn.with(errors.update(burn.epoch(), found)));
        }));
    }

    /** Notices when the pods belong to another run than the newest incident. */
    void observeRun(GroupPods pods, Fuse fuse) {
        if (run.isEmpty()) {
            // A group loses its fuse with its last pod, so the present pods may be those of any run.
            run = Optional.of(IncidentRun.of(fuse == Fuse.NONE ? List.of() : pods.all()));
        }
        runIsOver = runIsOver || run.orElseThrow().isSucceededBy(pods.selected());
    }

    /** Withdraws the epoch's incident if the deletion of a pod caused it, and all other pods were deleted too. */
    void withdrawIfJobWasStopped(long epoch) {
        boolean byDeletion =
                all(false).stream().filter(burn -> burn.epoch() == epoch).anyMatch(Incident::isByDeletion);
        if (byDeletion && evidenceOf(epoch).allWereDeleted()) {
            newest = newest.map(Incident::withdraw);
        }
    }

    boolean isWithdrawn(long epoch) {
        return of(epoch).filter(Incident::withdrawn).isPresent();
    }

    boolean isRunOver() {
        return runIsOver;
    }

    /** Returns the names and nodes of the members that failed or left, as far as this leader has known their pods. */
    List<IncidentDetails.Member> membersOf(Incident incident, Map<String, PodFact> pods) {
        EpochEvidence known = evidenceOf(incident.epoch());
        return (incident.isByWitnessOfDeletion() ? known.firstEndedPod().stream() : incident.subjects().stream())
                .flatMap(uid -> known.name(uid, pods).stream())
                .limit(MAX_NAMED)
                .toList();
    }

    /** Returns the report of the command that caused the newest incident. */
    Optional<CommandReport> failedCommand() {
        return finding.filter(Finding::namesError).flatMap(Finding::error);
    }

    private Optional<Incident> ofThisRun() {
        return newest.filter(burn -> !runIsOver && !burn.withdrawn());
    }

    private EpochEvidence evidenceOf(long epoch) {
        return evidence.computeIfAbsent(epoch, unused -> new EpochEvidence());
    }

    Optional<FirstError> firstError(long epoch) {
        return ofThisRun().filter(burn -> burn.epoch() == epoch).flatMap(Incident::firstError);
    }

    /** Returns what the supervisors need to know of the newest incident, if commands caused it. */
    Optional<Blame> blame() {
        return ofThisRun().flatMap(burn -> finding.map(found -> found.blame(burn)));
    }

    /** Returns a stall if the job was given up, until the epoch after that has ended or another run begins. */
    Optional<RemediationView.Stall> givenUp(long epoch) {
        return ofThisRun()
                .flatMap(Incident::firstError)
                .filter(first -> first.getGivenUp() && epoch <= first.getEpoch() + 1)
                .map(first -> new RemediationView.Stall(
                        RemediationView.Stall.Kind.REPEATED_FAILURE,
                        "The command has failed " + first.getRepeats() + " times at step "
                                + first.getError().getStep()
                                + ", last in " + first.getPodName() + ", so fusebox-run ends the job."
                                + " Fix the error that kubectl fusebox why shows, and start the job again."));
    }

    List<Incident> all(boolean replacingPods) {
        return newest
                .map(burn -> finding.map(found -> found.explain(burn)).orElse(burn))
                .map(incident -> incident.replacing(replacingPods))
                .stream()
                .toList();
    }

    Optional<Incident> of(long epoch) {
        return newest.filter(i -> i.epoch() == epoch);
    }

    /**
     * Adds burn reports that arrive late: a member that was cut off reports when it is back, possibly in a later epoch.
     * Also records a burn of the previous epoch that the previous leader could not persist during an outage.
     */
    void addLateReports(
            String group,
            long epoch,
            Collection<String> reporters,
            AgentStates agentStates,
            Collection<PodFact> pods,
            Instant wall) {
        long last = epoch - 1;
        if (last >= Math.max(1, storedEpoch)
                && newest.filter(known -> known.epoch() >= last).isEmpty()) {
            List<GroupReport> burns = BurnReports.of(group, last, reporters, agentStates);
            if (!burns.isEmpty()) {
                add(last, burns, pods, wall);
            }
        }
        newest = newest.map(i -> BurnReports.update(i, BurnReports.of(group, i.epoch(), reporters, agentStates)));
    }

    /** Returns whether all subjects of the burn completed successfully. Completion closes a lifeline too. */
    boolean causedByCompletion(long epoch, Map<String, PodFact> pods) {
        List<String> subjects = of(epoch).map(Incident::subjects).orElse(List.of());
        return !subjects.isEmpty()
                && subjects.stream().allMatch(uid -> Optional.ofNullable(pods.get(uid))
                        .filter(pod -> pod.finished() && pod.failure().isEmpty())
                        .isPresent());
    }

    /** Records a new incident from the burn reports of an epoch. */
    void add(long epoch, List<GroupReport> burns, Collection<PodFact> pods, Instant wall) {
        Map<String, String> names = pods.stream().collect(Collectors.toMap(PodFact::uid, PodFact::name));
        newest = Optional.of(BurnReports.incident(epoch, burns, names, wall));
        if (runIsOver) {
            errors = new FirstErrorTracker(Optional.empty());
        }
        run = Optional.of(IncidentRun.of(pods));
        runIsOver = false;
        finding = Optional.empty();
    }
}

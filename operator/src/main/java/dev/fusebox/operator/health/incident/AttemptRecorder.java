package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Suspects;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records each attempt of a job to run, so that the rules for recovery can tell a job that gets further from one that
 * keeps failing, and a bad pod or node from a bad program.
 *
 * <p>This class condenses the newest incident into an {@link Attempt}: how long the commands ran, which training step
 * they reached, which error ended them, and the suspect, which is the pod that alone caused the failure. Not
 * thread-safe; time is an argument.
 */
public final class AttemptRecorder {
    /** The most UIDs of the pods' owners that are stored to recognise the job. */
    private static final int MAX_OWNERS = 8;

    /** A start of all pods can meet several broken nodes, but more than this many at once have a common cause. */
    private static final int MAX_SUSPECTS = 3;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;

    /** When the commands of the current epoch started; empty if an earlier leader of the operator began the epoch. */
    private Optional<Long> startedNanos = Optional.empty();

    /** The suspects of the newest attempt. They are kept here because their controller may delete the pods. */
    private Suspects suspects = Suspects.NONE;

    public AttemptRecorder(CurrentEpoch epoch, IncidentTracker incidents) {
        this.epoch = epoch;
        this.incidents = incidents;
    }

    public Suspects suspects() {
        return suspects;
    }

    public void epochBegins(long nowNanos) {
        startedNanos = Optional.of(nowNanos);
    }

    /**
     * Returns the attempts with the newest incident, as far as it is known now. When the pods belong to a new job of
     * the same name, the record begins anew, so that the old job's failures do not count against it. When no command
     * runs under a supervisor, there is no recovery to decide, and nothing is recorded.
     */
    public Attempts update(Attempts known, Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        boolean anotherJob =
                !known.owners().isEmpty() && new WorkloadRun(Set.copyOf(known.owners())).isSucceededBy(selected);
        Attempts attempts = anotherJob ? Attempts.EMPTY : known;
        // The time in which the members connect to each other does not count, so the start moves on while the epoch
        // forms. When another leader began the epoch, the start is unknown.
        if (epoch.isInherited() || epoch.fuse() == Fuse.FORMING) {
            startedNanos = Optional.of(now.nowNanos()).filter(_ -> !epoch.isInherited());
        }
        return incidents
                .ofThisRun()
                .or(incidents::ofSuspension)
                .filter(incident ->
                        incident.countedError.isPresent() || selected.stream().anyMatch(this::isSupervised))
                .map(incident -> record(attempts, incident, now))
                .orElse(attempts);
    }

    private boolean isSupervised(PodFact pod) {
        return pod.command().supervised() || supervisors(pod.uid()).findAny().isPresent();
    }

    private boolean hasExited(String uid) {
        return supervisors(uid).anyMatch(report -> report.getState() == SupervisorReport.State.ENDED);
    }

    private Stream<SupervisorReport> supervisors(String uid) {
        return epoch.reports().agentStates().supervisors(uid).of(epoch.spec().key());
    }

    private Attempts record(Attempts attempts, OpenIncident incident, Evaluation now) {
        Optional<Attempt> known = attempts.of(incident.epoch).map(Attempts.Entry::attempt);
        // When an earlier leader has recorded the incident, its entry stays, because that leader had more reports. When
        // the stored incident may belong to an earlier job of the same name, it gets no entry.
        if (incident.isRestored() && (known.isPresent() || incidents.errorMayBeInherited())) {
            suspects = new Suspects(
                    NodeRecord.What.CRASH,
                    known.flatMap(Attempt::suspect).stream()
                            .flatMap(stored -> now.pods().selected().stream()
                                    .filter(pod -> pod.node().equals(stored.node())
                                            && Attempt.Suspect.of(pod).equals(stored)))
                            .toList());
            return attempts;
        }
        Optional<ProgramFailure> failure = ProgramFailure.of(incident).filter(_ -> !incident.withdrawn);
        suspects = suspectsOf(incident, failure, now);
        Optional<CommandError> error = incident.countedError.map(FirstError::getError);
        Attempt.Run run = new Attempt.Run(
                known.map(first -> first.run().seconds())
                        .orElseGet(() -> ranSeconds(attempts, epoch.burntNanos(), incident.at)),
                error.filter(CommandError::hasStep).map(CommandError::getStep).or(incident.explanation::lastStep),
                incident.evidence.newStage);
        Attempts earlier = known.isPresent() ? attempts : beforeNewAttempt(attempts, now);
        Attempt.Failure ending = incident.withdrawn
                ? Attempt.Failure.NONE
                : new Attempt.Failure(
                        fingerprint(incident, failure),
                        error.map(CommandError::getExitCode).orElse(0),
                        incident.countedError.map(FirstErrors::carried));
        return earlier.with(new Attempt(
                incident.epoch,
                incident.at.truncatedTo(ChronoUnit.SECONDS),
                failure.isPresent() ? Attempt.End.FAILED : Attempt.End.INTERRUPTED,
                run,
                ending,
                suspects.certain().map(Attempt.Suspect::of)));
    }

    private static int fingerprint(OpenIncident incident, Optional<ProgramFailure> failure) {
        return failure.map(its -> its.requested() || incident.countedError.isPresent()
                        ? its.traits().getFingerprint()
                        : Attempt.Failure.NO_ANSWER)
                .orElse(incident.explanation.how() == FailureKind.CRASHED ? Attempt.Failure.KILLED_CONTAINER : 0);
    }

    /**
     * When the program ran out of memory or asked for a restart, no pod is a suspect, because a new pod would not help.
     * A pause without a sign of life is no failure of the program, but the pod that the others waited for is a suspect.
     */
    private Suspects suspectsOf(OpenIncident incident, Optional<ProgramFailure> failure, Evaluation now) {
        boolean hung = incident.explanation.how() == FailureKind.HUNG;
        if (!failure.map(its -> !its.traits().getOutOfMemory() && !its.requested())
                .orElse(hung)) {
            return Suspects.NONE;
        }
        if (!hung && LinkEnds.explains(incident.evidence)) {
            return new Suspects(
                    NodeRecord.What.BROKEN_LINK,
                    LinkEnds.of(incident.evidence, this::hasExited).stream()
                            .flatMap(uid -> onePodForEachNode(List.of(uid), incident, now).stream())
                            .toList());
        }
        return new Suspects(
                hung ? NodeRecord.What.HANG : NodeRecord.What.CRASH,
                onePodForEachNode(causes(incident), incident, now));
    }

    /**
     * Prepares the record for one more attempt. The commands have run, so two counts about a job that does not start
     * return to 0: the minutes for which it has waited, and how often Fusebox has made the commands exit so that the
     * workload's controller would act. The UIDs of the pods' owners, which identify the job, are read again, because
     * the pods may have new ones.
     */
    private static Attempts beforeNewAttempt(Attempts attempts, Evaluation now) {
        List<String> owners = WorkloadRun.of(now.pods().all()).ids().stream()
                .sorted()
                .limit(MAX_OWNERS)
                .toList();
        return new Attempts(
                owners,
                attempts.entries(),
                new Attempts.Tries(0, 0, attempts.tries().renewed()));
    }

    /** Returns for how long the commands of the current epoch have run. */
    public long runSeconds(Attempts attempts, Evaluation now) {
        return ranSeconds(attempts, now.nowNanos(), now.wall());
    }

    /**
     * Returns the length of the current attempt. When this leader has not seen its start, it counts from the end of the
     * last attempt. Without an earlier attempt, its length is unknown, and it counts as {@link
     * Attempts#LONG_RUN_SECONDS}, after which the rules assume that a program has saved some work.
     */
    private long ranSeconds(Attempts attempts, long untilNanos, Instant until) {
        return Math.max(
                0,
                startedNanos
                        .map(since -> Duration.ofNanos(untilNanos - since))
                        .or(() -> attempts.runs()
                                .findFirst()
                                .map(last -> Duration.between(last.attempt().at(), until)))
                        .map(Duration::toSeconds)
                        .orElse(Attempts.LONG_RUN_SECONDS));
    }

    /**
     * Returns the UIDs of the pods that hung, failed their application's health check, or had the error that made the
     * other pods fail.
     */
    private static List<String> causes(OpenIncident incident) {
        Explanation explained = incident.explanation;
        return explained.how() == FailureKind.UNHEALTHY || explained.how() == FailureKind.HUNG
                ? explained.members()
                : explained
                        .finding()
                        .filter(Finding::namesError)
                        .map(found -> causes(found, incident.evidence))
                        .orElse(List.of());
    }

    /**
     * Returns the UIDs of the pods at fault. When several commands failed at once with errors of their own, and it is
     * unclear which was first, all of them are returned, because they may still point to one node.
     */
    private static List<String> causes(Finding found, EpochEvidence evidence) {
        List<String> failed = evidence.reports.values().stream()
                .filter(CommandReport::isFatal)
                .map(CommandReport::uid)
                .toList();
        boolean rivals = found.kind() == Finding.Kind.UNCLEAR && failed.containsAll(found.subjects());
        return rivals ? failed : found.atFault();
    }

    /**
     * Returns one pod for each node of the given causes, the first by name. When the causes are on all of the job's
     * nodes, or on many, there is no suspect, because nothing shows that another node would do better. A single pod is
     * always one. When one of the pods is gone, the suspects that were found while it existed stay.
     */
    private List<PodFact> onePodForEachNode(List<String> causes, OpenIncident incident, Evaluation now) {
        List<PodFact> pods = causes.stream()
                .flatMap(uid -> Stream.ofNullable(now.byUid().get(uid)))
                .sorted(Comparator.comparing(PodFact::name))
                .toList();
        if (pods.size() < causes.size()) {
            return suspects.pods().stream()
                    .filter(pod -> causes.contains(pod.uid()))
                    .toList();
        }
        Map<String, PodFact> byNode = new LinkedHashMap<>();
        pods.forEach(pod -> byNode.putIfAbsent(pod.node(), pod));
        boolean othersWork = pods.size() == 1
                || now.byUid().values().stream()
                        .anyMatch(pod ->
                                incident.evidence.members.containsKey(pod.uid()) && !byNode.containsKey(pod.node()));
        return othersWork && byNode.size() <= MAX_SUSPECTS ? List.copyOf(byNode.values()) : List.of();
    }
}

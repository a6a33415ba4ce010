package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.recovery.Attempt;
import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns a group's incidents into the {@link Attempts} by which the recovery table judges a job: how long each run took,
 * how far it got, which error ended it, and whether a single pod was the cause. Not thread-safe; time is an argument.
 */
public final class AttemptRecorder {
    private static final int MAX_OWNERS = 8;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;

    /** When the commands of the current epoch started; empty if another leader saw that. */
    private Optional<Long> startedNanos = Optional.empty();

    /** The pod of the newest attempt's suspect, which its controller may have deleted. */
    private Optional<PodFact> suspect = Optional.empty();

    public AttemptRecorder(CurrentEpoch epoch, IncidentTracker incidents) {
        this.epoch = epoch;
        this.incidents = incidents;
    }

    public Optional<PodFact> suspect() {
        return suspect;
    }

    public void epochBegins(long nowNanos) {
        startedNanos = Optional.of(nowNanos);
    }

    /**
     * Returns the attempts with the newest incident, as far as it is known now. When the pods belong to another job of the
     * same name, the record begins anew. A group without supervisors has no attempts.
     */
    public Attempts update(Attempts known, Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        boolean anotherJob =
                !known.owners().isEmpty() && new WorkloadRun(Set.copyOf(known.owners())).isSucceededBy(selected);
        Attempts attempts = anotherJob ? Attempts.EMPTY : known;
        if (epoch.isInherited() || epoch.fuse() == Fuse.FORMING) {
            startedNanos = Optional.of(now.nowNanos()).filter(any -> !epoch.isInherited());
        }
        return incidents
                .ofThisRun()
                .filter(incident ->
                        incident.countedError.isPresent() || selected.stream().anyMatch(this::isSupervised))
                .map(incident -> record(attempts, incident, now))
                .orElse(attempts);
    }

    private boolean isSupervised(PodFact pod) {
        return pod.command().supervised()
                || epoch.reports()
                        .agentStates()
                        .supervisors(pod.uid())
                        .of(epoch.spec().key())
                        .findAny()
                        .isPresent();
    }

    private Attempts record(Attempts attempts, OpenIncident incident, Evaluation now) {
        Optional<Attempt> known = attempts.of(incident.epoch).map(Attempts.Entry::attempt);
        // When an earlier leader has recorded the incident, its entry stays, because that leader had more reports.
        if (incident.isRestored() && (known.isPresent() || incidents.errorMayBeInherited())) {
            suspect = known.flatMap(Attempt::suspect).flatMap(stored -> now.pods().selected().stream()
                    .filter(pod -> pod.node().equals(stored.node())
                            && Attempt.Suspect.of(pod).equals(stored))
                    .findFirst());
            return attempts;
        }
        Optional<ProgramFailure> failure = ProgramFailure.of(incident);
        // When the program ran out of memory or asked for a restart, no pod is a suspect, because a new one would not
        // help.
        suspect = failure.filter(its -> !its.traits().getOutOfMemory() && !its.requested())
                .flatMap(its -> soleCause(causes(incident), now));
        Optional<CommandError> error = incident.countedError.map(FirstError::getError);
        Attempt.Run run = new Attempt.Run(
                known.map(first -> first.run().seconds())
                        .orElseGet(() -> ranSeconds(attempts, epoch.burntNanos(), incident.at)),
                error.filter(CommandError::hasStep).map(CommandError::getStep).or(incident.explanation::lastStep),
                incident.evidence.newStage);
        Attempts earlier = known.isPresent() ? attempts : beforeNewAttempt(attempts, now);
        return earlier.with(new Attempt(
                incident.epoch,
                incident.at.truncatedTo(ChronoUnit.SECONDS),
                failure.isPresent() ? Attempt.End.FAILED : Attempt.End.INTERRUPTED,
                run,
                new Attempt.Failure(
                        failure.map(its -> its.traits().getFingerprint()).orElse(0),
                        error.map(CommandError::getExitCode).orElse(0),
                        incident.countedError.map(FirstErrors::carried)),
                suspect.map(Attempt.Suspect::of)));
    }

    /** A new attempt shows that the commands have run, so their wait is over. Its pods may have new owners. */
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

    /** When another leader saw the start, the run counts from the end of the last attempt, or else as a long one. */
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

    /** If several commands have failed at once, it may be unclear which was first, but not on which node they ran. */
    private static List<String> causes(Finding found, EpochEvidence evidence) {
        List<String> failed = evidence.reports.values().stream()
                .filter(CommandReport::isFatal)
                .map(CommandReport::uid)
                .toList();
        boolean rivals = found.kind() == Finding.Kind.UNCLEAR && failed.containsAll(found.subjects());
        return rivals ? failed : found.atFault();
    }

    /** Pods that share a node count as one cause, unless the job has no other node to compare it with. */
    private Optional<PodFact> soleCause(List<String> causes, Evaluation now) {
        List<PodFact> pods = causes.stream()
                .flatMap(uid -> Stream.ofNullable(now.byUid().get(uid)))
                .toList();
        if (pods.size() < causes.size()) {
            return suspect.filter(pod -> causes.contains(pod.uid()));
        }
        return pods.stream()
                .min(Comparator.comparing(PodFact::name))
                .filter(first -> pods.stream().allMatch(pod -> pod.node().equals(first.node())))
                .filter(first -> pods.size() == 1
                        || now.byUid().values().stream()
                                .anyMatch(pod -> !pod.node().equals(first.node())));
    }
}

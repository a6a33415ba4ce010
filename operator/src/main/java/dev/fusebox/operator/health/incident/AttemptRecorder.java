package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.ladder.Attempt;
import dev.fusebox.operator.health.ladder.History;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Turns a group's incidents into the attempts of its {@link History}. Not thread-safe; time is an argument. */
public final class AttemptRecorder {
    private static final int MAX_OWNERS = 8;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;
    private History history;

    /** When the commands of the current epoch started; empty if another leader saw that. */
    private Optional<Long> startedNanos = Optional.empty();

    /** The pod of the newest attempt's suspect, which its controller may have deleted. */
    private Optional<PodFact> suspect = Optional.empty();

    public AttemptRecorder(CurrentEpoch epoch, IncidentTracker incidents, History stored) {
        this.epoch = epoch;
        this.incidents = incidents;
        this.history = stored;
    }

    public History history() {
        return history;
    }

    public void change(UnaryOperator<History> change) {
        history = change.apply(history);
    }

    public Optional<PodFact> suspect() {
        return suspect;
    }

    public void epochBegins(long nowNanos) {
        startedNanos = Optional.of(nowNanos);
    }

    /** Records the newest incident, as far as it is known now. Another run of the workload begins a new history. */
    public void update(Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        if (!history.owners().isEmpty() && new IncidentRun(Set.copyOf(history.owners())).isSucceededBy(selected)) {
            history = History.EMPTY;
        }
        if (epoch.isInherited() || epoch.fuse() == Fuse.FORMING) {
            startedNanos = Optional.of(now.nowNanos()).filter(any -> !epoch.isInherited());
        }
        incidents
                .ofThisRun()
                .filter(incident ->
                        incident.countedError.isPresent() || selected.stream().anyMatch(this::isSupervised))
                .ifPresent(incident -> record(incident, now));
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

    private void record(OpenIncident incident, Evaluation now) {
        Optional<Attempt> known = history.of(incident.epoch).map(History.Entry::attempt);
        if (incident.isRestored() && (known.isPresent() || incidents.errorMayBeInherited())) {
            suspect = known.flatMap(Attempt::suspect).flatMap(stored -> now.pods().selected().stream()
                    .filter(pod -> pod.node().equals(stored.node())
                            && Attempt.Suspect.of(pod).equals(stored))
                    .findFirst());
            return;
        }
        Optional<ProgramFailure> failure = ProgramFailure.of(incident);
        suspect = failure.filter(
                        its -> !its.traits().getOutOfMemory() && incident.burn.getTrigger() != Cause.Trigger.REQUESTED)
                .flatMap(its -> soleCause(causes(incident), now));
        Optional<CommandError> error = incident.countedError.map(FirstError::getError);
        Attempt.Run run = new Attempt.Run(
                known.map(first -> first.run().seconds()).orElseGet(() -> ranSeconds(epoch.burntNanos(), incident.at)),
                error.filter(CommandError::hasStep).map(CommandError::getStep).or(incident.explanation::lastStep),
                incident.evidence.newStage);
        if (known.isEmpty()) {
            history = new History(
                    IncidentRun.of(now.pods().all()).ids().stream()
                            .sorted()
                            .limit(MAX_OWNERS)
                            .toList(),
                    history.entries(),
                    new History.Standstill(0, 0, history.standstill().renewed()));
        }
        history = history.with(new Attempt(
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

    /** Returns whether the commands that run now would have got further if they were interrupted. */
    public boolean getsFurther(Evaluation now) {
        return epoch.fuse() == Fuse.INTACT
                && history.gotFurther(new Attempt(
                        epoch.number(),
                        now.wall(),
                        Attempt.End.INTERRUPTED,
                        new Attempt.Run(ranSeconds(now.nowNanos(), now.wall()), Optional.empty(), false),
                        Attempt.Failure.NONE,
                        Optional.empty()));
    }

    /** A new leader counts from the end of the last attempt. Without one, it assumes a long run. */
    private long ranSeconds(long untilNanos, Instant until) {
        return Math.max(
                0,
                startedNanos
                        .map(since -> Duration.ofNanos(untilNanos - since))
                        .or(() -> history.runs()
                                .findFirst()
                                .map(last -> Duration.between(last.attempt().at(), until)))
                        .map(Duration::toSeconds)
                        .orElse(History.LONG_RUN_SECONDS));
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
        return rivals ? failed : found.charged();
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

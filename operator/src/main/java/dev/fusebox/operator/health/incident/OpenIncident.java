package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.operator.health.recovery.Remedy;
import dev.fusebox.operator.roster.WorkloadState;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A group's newest incident, which late reports may still revise. What an earlier leader stored of it stays unless the
 * cause changes, so that a takeover causes no status write. Not thread-safe.
 */
final class OpenIncident {
    private static final int MAX_NAMED = 8;
    private static final Set<VerdictKind> BY_SILENCE =
            Set.of(VerdictKind.UNREACHABLE, VerdictKind.LINK_DEGRADED, VerdictKind.ISOLATED);

    final long epoch;
    final Cause burn;
    final Instant at;
    final EpochEvidence evidence;
    final Timeline timeline;
    Explanation explanation;
    Optional<FirstError> firstError;
    /** The error that counts for {@code --give-up-after}, which may be a victim's. */
    Optional<FirstError> countedError;

    Optional<Long> resumedStep;
    boolean withdrawn;

    /** The replacement or hand-over that the recovery table has chosen after this incident. */
    Optional<Remedy> remedy = Optional.empty();

    /** The latest state of the workload that was read since the burn. */
    private WorkloadState workload = WorkloadState.UNKNOWN;

    private final Optional<Incident> stored;
    private int notified;
    private Optional<Integer> detectionMillis;

    private OpenIncident(long epoch, Cause burn, Instant at, EpochEvidence evidence, Optional<Incident> stored) {
        this.epoch = epoch;
        this.burn = burn;
        this.at = at;
        this.evidence = evidence;
        this.stored = stored;
        Optional<IncidentDetails> details = stored.flatMap(Incident::details);
        timeline = new Timeline(details.map(IncidentDetails::timeline).orElse(List.of()));
        resumedStep = details.flatMap(IncidentDetails::resumedStep);
        firstError = stored.flatMap(Incident::firstError);
        countedError = firstError;
        notified = stored.map(Incident::notifiedMembers).orElse(0);
        detectionMillis = stored.flatMap(Incident::detectionMilliseconds);
        explanation = Explanation.of(burn, evidence);
    }

    static OpenIncident restored(Incident stored, EpochEvidence evidence) {
        return new OpenIncident(stored.epoch(), stored.typedCause(), stored.at(), evidence, Optional.of(stored));
    }

    /** Begins with the most specific cause among these reports. */
    static OpenIncident of(long epoch, List<GroupReport> burns, EpochEvidence evidence, Evaluation now) {
        Cause burn = burns.stream()
                .map(GroupReport::getCause)
                .min(Comparator.comparingInt(OpenIncident::rank))
                .map(ReleasedPhrases::withTrigger)
                .orElseThrow();
        OpenIncident incident = new OpenIncident(epoch, burn, now.wall(), evidence, Optional.empty());
        incident.timeline.begin(now.nowNanos());
        return incident;
    }

    private static int rank(Cause cause) {
        return switch (cause.getKind()) {
            case VERDICT, SIGNAL -> cause.getUncorroborated() ? 1 : 0;
            case NOT_FORMED -> 2;
            case EPOCH_LOST -> 3;
            case TOMBSTONE, CAUSE_UNSPECIFIED, UNRECOGNIZED -> 4;
        };
    }

    /** The count only grows: a notified member still counts after its pod is gone. */
    void count(List<GroupReport> burns) {
        if (burns.size() > notified) {
            notified = burns.size();
            List<Integer> sorted = burns.stream()
                    .map(GroupReport::getDetectionMilliseconds)
                    .filter(millis -> millis > 0)
                    .sorted()
                    .toList();
            detectionMillis = sorted.stream().skip(sorted.size() / 2).findFirst();
        }
    }

    /** A stored timeline takes only the survivors' reports, which tie it to this leader's clock. */
    void add(String uid, ReceivedBurn report) {
        evidence.add(
                uid,
                report,
                stored.isPresent()
                        ? Explanation.isSurvivor(uid, report, burn)
                        : !timeline.has(TimelineEvent.NEXT_EPOCH));
    }

    /** Takes the first error from the finding. A stored one stays, because the last leader had more reports. */
    void countError(Attempts attempts) {
        explanation
                .finding()
                .filter(any -> stored.flatMap(Incident::firstError).isEmpty())
                .ifPresent(found -> {
                    countedError = found.error().map(report -> FirstErrors.count(epoch, report, attempts));
                    // The roster's first error is what ends a job that is given up, so it is needed also if it is a
                    // victim's.
                    firstError = countedError.filter(first -> found.namesError() || first.getGivenUp());
                });
    }

    boolean isRestored() {
        return stored.isPresent();
    }

    void explain() {
        evidence.changed = false;
        explanation = Explanation.of(burn, evidence);
        Optional.ofNullable(explanation.times().get(TimelineEvent.FIRST_NOTIFIED))
                .ifPresent(nanos -> timeline.align(TimelineEvent.FIRST_NOTIFIED, nanos));
        if (stored.isEmpty() || explanation.revises()) {
            timeline.remove(TimelineEvent.COMMAND_FAILED);
            explanation.times().forEach(timeline::set);
            timeline.noLaterThan(TimelineEvent.COMMAND_FAILED, TimelineEvent.FIRST_NOTIFIED);
        }
    }

    /** A victim's own pod may end before its report, without which no finding names the deleted peer. */
    boolean mayFollowDeletion() {
        boolean onlyVictims = burn.getTrigger() == Cause.Trigger.COMMAND_LOST_PEER
                && explanation.finding().isEmpty()
                && evidence.verdicts.isEmpty()
                && evidence.reports.values().stream().noneMatch(CommandReport::isFatal);
        return onlyVictims || FailureKind.isDeletion(explanation.cause());
    }

    /** Withdraws the incident if the whole job was stopped. The pods decide only where the workload does not say. */
    void withdrawIfStopped(WorkloadState latest) {
        workload = latest == WorkloadState.UNKNOWN ? workload : latest;
        withdrawn |= switch (workload) {
            case SUSPENDED, FINISHED, REPLACED -> true;
            case RUNNING, SHRUNK, FAILED -> false;
            case UNKNOWN -> evidence.allWereDeleted();
        };
    }

    String text() {
        CauseText text = new CauseText(evidence);
        return explanation.revises()
                ? explanation.finding().map(text::of).orElseGet(() -> text.of(explanation.cause()))
                : stored.map(Incident::cause).orElseGet(() -> text.of(burn));
    }

    Incident describe(boolean replacing) {
        Optional<IncidentDetails> details = stored.isEmpty()
                ? Optional.of(details(explanation.lastStep()))
                : stored.get().details().map(this::continued);
        Cause cause = explanation.cause();
        return new Incident(
                epoch,
                text(),
                cause,
                notified,
                detectionMillis,
                at,
                replacing,
                firstError,
                withdrawn,
                details,
                remedy.map(Remedy::sentence).orElse(""));
    }

    private IncidentDetails details(Optional<Long> lastStep) {
        List<IncidentDetails.Member> members = named().stream()
                .flatMap(uid -> Stream.ofNullable(evidence.names.get(uid)))
                .toList();
        return new IncidentDetails(
                explanation.how().word(), members, votes(members), timeline.points(), lastStep, resumedStep);
    }

    private List<String> named() {
        return explanation.members().stream()
                .filter(evidence.names::containsKey)
                .limit(MAX_NAMED)
                .toList();
    }

    /**
     * Stored votes stay, because the last leader had more reports. When the member did not fail by silence, votes are
     * left out, because they come from its restart or its end, and are behind no verdict.
     */
    private List<IncidentDetails.Vote> votes(List<IncidentDetails.Member> members) {
        List<IncidentDetails.Vote> kept = stored.flatMap(Incident::details).stream()
                .flatMap(old -> old.votes().stream())
                .filter(vote ->
                        members.stream().anyMatch(member -> member.name().equals(vote.member())))
                .toList();
        return kept.isEmpty() && BY_SILENCE.contains(explanation.cause().getVerdict())
                ? evidence.votes.against(named(), evidence.names)
                : kept;
    }

    private IncidentDetails continued(IncidentDetails old) {
        String how = Stream.of(FailureKind.values())
                .filter(kind -> kind.word().equals(old.how()))
                .map(kind -> kind.afterIsolation(burn, evidence).word())
                .findAny()
                .orElse(old.how());
        return explanation.revises()
                ? details(old.lastStep())
                : new IncidentDetails(
                        how, old.members(), votes(old.members()), timeline.points(), old.lastStep(), resumedStep);
    }
}

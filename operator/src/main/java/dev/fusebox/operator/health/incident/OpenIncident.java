package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Remedy;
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
 * The record of a group's latest failure while late reports can still change it. This class holds the evidence about
 * one burn and its present {@link Explanation}, and turns both into the immutable {@link Incident} that the status
 * shows.
 *
 * <p>When another replica of the operator becomes the leader, it restores the incident from the status. It keeps the
 * stored text and details unless new evidence changes the cause, because the last leader had more reports. A change of
 * leader then also causes no status write. Not thread-safe.
 */
final class OpenIncident {
    /** The most failed pods that an incident lists. */
    private static final int MAX_NAMED = 8;
    /** The kinds of failure (verdicts) that peers conclude by voting that a member does not answer them. */
    private static final Set<VerdictKind> BY_SILENCE =
            Set.of(VerdictKind.UNREACHABLE, VerdictKind.LINK_DEGRADED, VerdictKind.ISOLATED);

    final long epoch;
    /** The cause as the agents in the pods reported it. {@link #explanation} may replace it with a better one. */
    final Cause burn;
    /** When the operator learnt of the burn. */
    final Instant at;

    final EpochEvidence evidence;
    final Timeline timeline;
    Explanation explanation;
    /** The command's error that caused those of the other pods, as users see it. */
    Optional<FirstError> firstError;
    /**
     * The error that is compared with earlier ones for {@code --give-up-after}, the option that ends a job which keeps
     * failing in the same way. It may be that of a victim, which is a command that failed only because of another pod.
     * Such an error becomes the {@link #firstError} only when it ends the job.
     */
    Optional<FirstError> countedError;

    /** The job's first training step after the restart. */
    Optional<Long> resumedStep;
    /** Whether the burn was only part of a stop of the whole job, so that the status omits the incident. */
    boolean withdrawn;

    /**
     * What was chosen after this incident beyond a restart of the commands: to replace a pod, to move it to another
     * node, or to leave the job to its workload's controller.
     */
    Optional<Remedy> remedy = Optional.empty();

    /** The latest state of the workload that was read since the burn. */
    private WorkloadState workload = WorkloadState.UNKNOWN;

    /** What an earlier leader has stored; empty if this leader opened the incident. */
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

    /**
     * Opens an incident from the agents' reports of a burn. When they name different causes, the most specific wins.
     */
    static OpenIncident of(long epoch, List<GroupReport> burns, EpochEvidence evidence, Evaluation now) {
        Cause burn = burns.stream()
                .map(GroupReport::getCause)
                .min(Comparator.comparingInt(OpenIncident::vagueness))
                .orElseThrow();
        OpenIncident incident = new OpenIncident(epoch, burn, now.wall(), evidence, Optional.empty());
        incident.timeline.begin(now.nowNanos());
        return incident;
    }

    /**
     * Ranks a cause by how little it says about the failure. A cause is uncorroborated if fewer than two unsuspected
     * members have voted for it. A tombstone says only that the epoch has burnt.
     */
    private static int vagueness(Cause cause) {
        return switch (cause.getKind()) {
            case VERDICT, SIGNAL -> cause.getUncorroborated() ? 1 : 0;
            case NOT_FORMED -> 2;
            case EPOCH_LOST -> 3;
            case TOMBSTONE, CAUSE_UNSPECIFIED, UNRECOGNIZED -> 4;
        };
    }

    /** Returns the UIDs of the members that have failed. The ends of a broken link have not. */
    List<String> failedMembers() {
        return explanation.how() == FailureKind.LINK_BROKEN ? List.of() : explanation.members();
    }

    /**
     * Counts the members whose agents have notified their application of the burn, and takes the median of the times
     * that they needed to detect the failure. The count only grows, because a member's report disappears with its pod.
     */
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

    /**
     * Adds one member's report of the burn to the evidence. Every report shows whether its sender was cut off, but only
     * some are used for the timeline. When this leader opened the incident, those are the reports that arrive before
     * the next epoch begins. When the incident was restored, they are the reports of members that did not fail, however
     * late. The stored timeline has only offsets, and needs their times to be tied to this leader's clock.
     */
    void add(String uid, ReceivedBurn report) {
        evidence.add(
                uid,
                report,
                stored.isPresent()
                        ? Explanation.isSurvivor(uid, report, burn)
                        : !timeline.has(TimelineEvent.NEXT_EPOCH));
    }

    /**
     * Takes the first error from the explanation, and counts how often it has repeated. When an earlier leader has
     * stored a first error, that one stays, because that leader had more reports.
     */
    void countError(Attempts attempts) {
        explanation
                .finding()
                .filter(_ -> stored.flatMap(Incident::firstError).isEmpty())
                .ifPresent(found -> {
                    countedError = found.error().map(report -> FirstErrors.count(epoch, report, attempts));
                    // When the error has repeated too often, even a victim's error becomes the first error, because
                    // that message also tells the supervisors to end the job.
                    firstError = countedError.filter(first -> found.namesError() || first.getGivenUp());
                });
    }

    boolean isRestored() {
        return stored.isPresent();
    }

    /** Derives the cause anew from the evidence. A restored timeline is rewritten only when the cause changes. */
    void explain() {
        evidence.changed = false;
        explanation = Explanation.of(burn, evidence);
        Optional.ofNullable(explanation.times().get(TimelineEvent.FIRST_NOTIFIED))
                .ifPresent(nanos -> timeline.align(TimelineEvent.FIRST_NOTIFIED, nanos));
        if (stored.isEmpty() || explanation.revises()) {
            timeline.remove(TimelineEvent.COMMAND_FAILED);
            explanation.times().forEach(timeline::set);
            timeline.noLaterThan(TimelineEvent.COMMAND_FAILED, TimelineEvent.FIRST_NOTIFIED);
            timeline.noLaterThan(TimelineEvent.SUSPECTED, TimelineEvent.FIRST_NOTIFIED);
            timeline.noLaterThan(TimelineEvent.LAST_HEARD, TimelineEvent.FIRST_NOTIFIED);
        }
    }

    /**
     * Returns whether the deletion of a pod may have caused the burn. That includes a burn by a command that lost a
     * peer, when nothing else is known to have failed. The pod of that command may have been deleted too, before the
     * command's error was reported, and without that report the explanation cannot name the deleted peer.
     */
    boolean mayFollowDeletion() {
        boolean onlyVictims = burn.getTrigger() == Cause.Trigger.COMMAND_LOST_PEER
                && explanation.finding().isEmpty()
                && evidence.verdicts.isEmpty()
                && evidence.reports.values().stream().noneMatch(CommandReport::isFatal);
        return onlyVictims || FailureKind.isDeletion(explanation.cause());
    }

    /**
     * Withdraws the incident when the workload was suspended, has finished or was deleted, because a stop of the whole
     * job is no failure. When the operator cannot read the workload's state, the deletion of all its pods counts as
     * such a stop.
     */
    void withdrawIfStopped(WorkloadState latest) {
        workload = latest == WorkloadState.UNKNOWN ? workload : latest;
        withdrawn |= switch (workload) {
            case SUSPENDED, FINISHED, REPLACED -> true;
            case RUNNING, SHRUNK, FAILED -> false;
            case UNKNOWN -> evidence.allWereDeleted();
        };
    }

    boolean isWithdrawnForSuspension() {
        return withdrawn && workload == WorkloadState.SUSPENDED;
    }

    /** Returns the cause as a sentence for users. */
    String text() {
        CauseText text = new CauseText(evidence);
        return explanation.revises()
                ? explanation.finding().map(text::of).orElseGet(() -> text.of(explanation.cause()))
                : stored.map(Incident::cause).orElseGet(() -> text.of(burn));
    }

    /** Returns the incident for the status. {@code replacing} says whether the surviving pods are being replaced. */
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
     * Returns the votes by which peers declared the members unreachable. Stored votes stay, because the last leader had
     * more reports. When a member failed in another way, such as by a crash, votes against it are left out, because
     * they only result from its restart or its end.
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

    /** Returns the stored details with what this leader has learnt since, or new ones if the cause has changed. */
    private IncidentDetails continued(IncidentDetails old) {
        String how = FailureKind.named(old.how())
                .map(kind -> kind.afterIsolation(burn, evidence).word())
                .orElse(old.how());
        return explanation.revises()
                ? details(old.lastStep())
                : new IncidentDetails(
                        how, old.members(), votes(old.members()), timeline.points(), old.lastStep(), resumedStep);
    }
}

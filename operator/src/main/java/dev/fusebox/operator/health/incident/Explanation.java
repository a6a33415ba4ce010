package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operator's answer to why an epoch has ended: which pods failed, how, and when. The incident is written from it.
 *
 * <p>The agents in the pods report an epoch's end as a burn, with the cause that they saw first. That cause often names
 * the wrong pod, for example one whose command failed only because its peer was deleted. So {@link #of} checks it
 * against all other evidence, and revises it if necessary. That method is pure, and parses no text.
 *
 * @param cause the cause that the agents reported, or the revised one
 * @param revises whether {@code cause} replaces the one that the agents reported
 * @param members the UIDs of the pods that failed or left
 * @param finding the pods at fault, and the error that caused the others; present if failures of commands have ended
 *     the epoch
 * @param times the monotonic times of the failure's stages, up to when the last agent told its application of the burn
 * @param lastStep the last training step before the burn, if the job reports steps
 */
record Explanation(
        Cause cause,
        boolean revises,
        FailureKind how,
        List<String> members,
        Optional<Finding> finding,
        Map<TimelineEvent, Long> times,
        Optional<Long> lastStep) {

    static Explanation of(Cause burn, EpochEvidence known) {
        Optional<Finding> finding = finding(burn, known);
        Optional<CommandReport> command = finding.filter(Finding::namesError).flatMap(Finding::error);
        boolean unclear =
                finding.filter(found -> found.kind() == Finding.Kind.UNCLEAR).isPresent();
        // When the finding only confirms that a command of the pod named by the burn has failed, the burn's cause
        // stays. Any other finding replaces it.
        Optional<Cause> revised = finding.map(Finding::cause)
                .filter(found ->
                        unclear || command.isEmpty() || !found.getSubjectsList().equals(burn.getSubjectsList()));
        // When there is no finding, a terminating pod, or the link or silent peer of a pair, may replace the cause.
        revised = revised.or(() -> ofEndedPod(burn, known)
                .or(() -> ofLinkInPair(burn, known))
                .or(() -> ofSilentPeerInPair(burn, known))
                .filter(_ -> finding.isEmpty()));
        Cause cause = revised.orElse(burn);
        FailureKind how = command.filter(failed -> !unclear)
                .map(failed -> failed.symptom() == Symptom.KILLED ? FailureKind.KILLED : FailureKind.CRASHED)
                .orElseGet(() -> how(cause, known));
        // The trigger OTHER_DEPARTS means that a member ended the epoch because another member's pod is terminating.
        // The cause names the member that noticed this, so the terminating pod is named instead.
        List<String> members = cause.getTrigger() == Cause.Trigger.OTHER_DEPARTS
                ? known.endedPods.keySet().stream().limit(1).toList()
                : cause.getSubjectsList();
        Map<TimelineEvent, Long> times = new EnumMap<>(TimelineEvent.class);
        Optional<Long> lastStep = addBurns(cause, known, times);
        command.ifPresent(failed -> times.put(TimelineEvent.COMMAND_FAILED, failed.beganNanos()));
        known.hang.filter(hang -> how == FailureKind.HUNG).ifPresent(hang -> {
            times.put(TimelineEvent.LAST_PROGRESS, hang.progressNanos());
            times.put(TimelineEvent.HANG_REPORTED, hang.reportedNanos());
        });
        return new Explanation(cause, revised.isPresent(), how, members, finding, times, lastStep);
    }

    /**
     * When a pod that the job needs began to terminate before the burn, and the burn does not name it, makes that pod
     * the cause. This applies to three kinds of burn. In the first, the pod's replacement has joined, which ends the
     * epoch, while the old pod still saves its work. In the second, an agent has learnt only that the epoch is over (a
     * tombstone). In the third, the remaining member of a group of two hears no peer, and takes itself for cut off.
     */
    private static Optional<Cause> ofEndedPod(Cause burn, EpochEvidence known) {
        boolean survivor = isIsolationInPair(burn, known);
        if (!survivor && burn.getTrigger() != Cause.Trigger.JOINED && burn.getKind() != Cause.Kind.TOMBSTONE) {
            return Optional.empty();
        }
        Cause.Builder cause = survivor
                ? burn.toBuilder()
                        .clearSubjects()
                        .setVerdict(VerdictKind.UNREACHABLE)
                        .setDetail("it went silent while its pod terminated")
                : Cause.newBuilder()
                        .setKind(Cause.Kind.SIGNAL)
                        .setTrigger(Cause.Trigger.DEPARTS)
                        .setDetail(ReleasedPhrases.DEPARTURE);
        return known.firstToLeave
                .filter(uid -> !burn.getSubjectsList().contains(uid))
                .map(uid -> cause.addSubjects(uid).build());
    }

    /** When members of a service have lost contact while they reach the operator, makes their link the cause. */
    private static Optional<Cause> ofLinkInPair(Cause burn, EpochEvidence known) {
        boolean bySilence = burn.getVerdict() == VerdictKind.UNREACHABLE || burn.getVerdict() == VerdictKind.ISOLATED;
        return Optional.of(known.linkEnds)
                .filter(ends -> bySilence && !ends.isEmpty())
                .map(ends -> burn.toBuilder()
                        .clearSubjects()
                        .addAllSubjects(ends)
                        .setVerdict(VerdictKind.LINK_DEGRADED)
                        .setDetail(
                                ends.size() == 2
                                        ? "both reach the operator, but not each other"
                                        : "in contact with the operator, but not with its peers")
                        .build());
    }

    /**
     * When the members of a group of two lose contact, each reports that it is cut off itself. If only one of them
     * could tell the operator in time, that one still has a network, so its peer is made the cause.
     */
    private static Optional<Cause> ofSilentPeerInPair(Cause burn, EpochEvidence known) {
        if (!isIsolationInPair(burn, known)) {
            return Optional.empty();
        }
        return burn.getSubjectsList().stream()
                .flatMap(survivor ->
                        known.members.keySet().stream().filter(peer -> known.reportedBurnWellBefore(survivor, peer)))
                .findFirst()
                .map(peer -> burn.toBuilder()
                        .clearSubjects()
                        .addSubjects(peer)
                        .setVerdict(VerdictKind.UNREACHABLE)
                        .setDetail("neither its only peer nor the operator heard it")
                        .build());
    }

    private static boolean isIsolationInPair(Cause burn, EpochEvidence known) {
        return burn.getVerdict() == VerdictKind.ISOLATED && known.members.size() == 2;
    }

    /** Asks {@link CauseRule} for the cause, if failures of commands may have ended the epoch. */
    private static Optional<Finding> finding(Cause burn, EpochEvidence known) {
        // When a pod is deleted, its replacement may join, and so end the epoch, before the other commands have failed.
        // Their reports are then still examined, but only to find the lost pod.
        boolean byJoin = burn.getTrigger() == Cause.Trigger.JOINED && !known.reports.isEmpty();
        if (!byJoin && !isByCommand(burn, known.reports)) {
            return Optional.empty();
        }
        Map<String, PodLoss> losses = new HashMap<>(known.verdicts);
        // When a pod's own command has failed, the peers' conclusion that the pod has failed (a verdict) is no separate
        // loss of the pod. It follows from the command's failure: when the supervisor stops restarting the command, it
        // closes its connection to the agent, and the pod ends.
        losses.values()
                .removeIf(loss -> known.reports.get(loss.uid()) instanceof CommandReport own
                        && (own.isFatal() || loss.verdict() == VerdictKind.APPLICATION_FAILED));
        known.endedPods.forEach((uid, end) -> losses.merge(uid, end, Explanation::firstLoss));
        return Optional.of(CauseRule.find(
                        known.reports.values(),
                        losses.values(),
                        known.members.values(),
                        known::hasReported,
                        known::cameAfterBurn,
                        known.namedHang))
                .filter(found -> !byJoin || found.error().isEmpty());
    }

    /**
     * Chooses between the peers' verdict about a pod and the end of the same pod. The end counts, unless the pod was
     * evicted after it had become unreachable: that eviction is a repair, and not the cause.
     */
    private static PodLoss firstLoss(PodLoss verdict, PodLoss end) {
        boolean repair = end.kind() == PodLoss.Kind.EVICTED && verdict.verdict() == VerdictKind.UNREACHABLE;
        return repair && end.seenNanos() - verdict.seenNanos() > 0 ? verdict : end;
    }

    /**
     * Returns whether a command's failure has ended the epoch. A program may hold a connection to its agent (a
     * lifeline), which closes at a crash before {@code fusebox-run} can report the failure. So the verdict "application
     * failed" counts too, if the same pod's command has failed. Any other verdict about a member is itself the cause.
     */
    private static boolean isByCommand(Cause burn, Map<String, CommandReport> reports) {
        if (burn.getVerdict() == VerdictKind.APPLICATION_FAILED) {
            return burn.getSubjectsList().stream()
                    .map(reports::get)
                    .anyMatch(own -> own != null && !own.isOnlyPrinted());
        }
        return (burn.getKind() == Cause.Kind.SIGNAL || burn.getSubjectsCount() == 0)
                && reports.values().stream().anyMatch(report -> report.failure().getBurntFuse());
    }

    private static FailureKind how(Cause cause, EpochEvidence known) {
        Map<String, LostContact.Symptom> seen = new HashMap<>();
        for (String uid : cause.getSubjectsList()) {
            // When a pod has failed, the members are told only that it is gone. The pod's status shows the crash.
            PodLoss ended = known.endedPods.get(uid);
            if ((cause.getVerdict() == VerdictKind.REPORTED || cause.getTrigger() == Cause.Trigger.DEPARTS)
                    && ended != null
                    && ended.kind() == PodLoss.Kind.FAILED) {
                return FailureKind.CRASHED;
            }
            seen.putAll(known.symptoms.getOrDefault(uid, Map.of()));
        }
        known.burns.forEach((uid, burn) -> {
            if (isSurvivorWithSameCause(uid, burn, cause) && burn.report().hasLostContact()) {
                seen.put(uid, burn.report().getLostContact().getSymptom());
            }
        });
        return FailureKind.of(cause, seen.values()).afterIsolation(cause, known);
    }

    /**
     * Adds the times from the members' reports of the burn to {@code times}. Returns the last training step that a
     * survivor has reported, or that of any member if no survivor has one. Survivors are defined by
     * {@link #isSurvivor}.
     */
    private static Optional<Long> addBurns(Cause cause, EpochEvidence known, Map<TimelineEvent, Long> times) {
        List<Long> steps = new ArrayList<>();
        boolean survivorsStep = known.burns.entrySet().stream()
                .anyMatch(one -> isSurvivor(one.getKey(), one.getValue(), cause)
                        && one.getValue().report().hasLastStep());
        known.burns.forEach((uid, burn) -> burn.notifiedNanos().ifPresent(nanos -> {
            GroupReport report = burn.report();
            times.merge(TimelineEvent.FIRST_NOTIFIED, nanos, Math::min);
            if (isSurvivor(uid, burn, cause) && known.burns.size() > 1) {
                times.merge(TimelineEvent.LAST_NOTIFIED, nanos, Math::max);
            }
            // A delayed report or a stalled agent can only make a time too late, so the earliest one counts.
            ReportedValues.before(nanos, report.getDetectionMilliseconds())
                    .filter(at -> isSurvivorWithSameCause(uid, burn, cause) && report.getDetectionMilliseconds() > 0)
                    .ifPresent(at -> times.merge(TimelineEvent.SUSPECTED, at, Math::min));
            ReportedValues.before(nanos, report.getLostContact().getSilentMilliseconds())
                    .filter(at -> isSurvivorWithSameCause(uid, burn, cause) && report.hasLostContact())
                    .ifPresent(at -> times.merge(TimelineEvent.LAST_HEARD, at, Math::min));
            if (report.hasLastStep() && (isSurvivor(uid, burn, cause) || !survivorsStep)) {
                ReportedValues.number(report.getLastStep()).ifPresent(steps::add);
                ReportedValues.before(nanos, report.getLastStep().getAgeMilliseconds())
                        .ifPresent(at -> times.merge(TimelineEvent.LAST_PROGRESS, at, Math::max));
            }
        }));
        return steps.stream().max(Long::compare);
    }

    /** Returns whether the member that sent the report is neither named by the cause nor was cut off itself. */
    static boolean isSurvivor(String uid, ReceivedBurn burn, Cause cause) {
        return !cause.getSubjectsList().contains(uid) && !burn.isByIsolationOf(uid);
    }

    /** Returns whether a survivor's report names the same pods as the cause, so that its details are about them. */
    private static boolean isSurvivorWithSameCause(String uid, ReceivedBurn burn, Cause cause) {
        return isSurvivor(uid, burn, cause)
                && burn.report().getCause().getSubjectsList().equals(cause.getSubjectsList());
    }
}

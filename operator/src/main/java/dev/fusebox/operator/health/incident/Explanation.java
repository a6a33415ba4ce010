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
 * What the evidence of an epoch says about its end. {@link #of} is pure, and reads no text.
 *
 * @param cause that of the burn, unless other evidence {@code revises} it
 * @param members UIDs of the pods that failed or left
 * @param finding the charge and the first error, if commands have ended the epoch
 * @param times the monotonic times of the events up to the last notification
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
        Optional<Cause> revised = finding.map(Finding::cause)
                .filter(found ->
                        unclear || command.isEmpty() || !found.getSubjectsList().equals(burn.getSubjectsList()));
        revised = revised.or(() ->
                ofEndedPod(burn, known).or(() -> ofUnheardPeer(burn, known)).filter(any -> finding.isEmpty()));
        Cause cause = revised.orElse(burn);
        FailureKind how = command.filter(failed -> !unclear)
                .map(failed -> failed.symptom() == Symptom.KILLED ? FailureKind.KILLED : FailureKind.CRASHED)
                .orElseGet(() -> how(cause, known));
        // The subject of such a signal is a survivor.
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
     * Names the rank whose pod ends, if the burn does not. Its successor may join while it saves, a released agent
     * learns only that the epoch is over, and the survivor of a pair finds itself cut off.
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

    /** Both members of a pair find themselves cut off. The one that could tell the operator so has not failed. */
    private static Optional<Cause> ofUnheardPeer(Cause burn, EpochEvidence known) {
        if (!isIsolationInPair(burn, known)) {
            return Optional.empty();
        }
        return burn.getSubjectsList().stream()
                .flatMap(survivor -> known.members.keySet().stream().filter(peer -> known.heardOnly(survivor, peer)))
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

    private static Optional<Finding> finding(Cause burn, EpochEvidence known) {
        // The replacement of a deleted pod may burn the fuse before a victim of the deletion has ended.
        boolean byJoin = burn.getTrigger() == Cause.Trigger.JOINED && !known.reports.isEmpty();
        if (!byJoin && !isByCommand(burn, known.reports)) {
            return Optional.empty();
        }
        Map<String, PodLoss> losses = new HashMap<>(known.verdicts);
        // A supervisor that gives up closes its lifeline, and its pod ends.
        losses.values()
                .removeIf(loss -> known.reports.get(loss.uid()) instanceof CommandReport own
                        && (own.isFatal() || loss.verdict() == VerdictKind.APPLICATION_FAILED));
        known.endedPods.forEach((uid, end) -> losses.merge(uid, end, Explanation::firstLoss));
        return Optional.of(CauseRule.find(
                        known.reports.values(),
                        losses.values(),
                        known.members.values(),
                        known::hasHeard,
                        known.namedHang))
                .filter(found -> !byJoin || found.error().isEmpty());
    }

    /** The eviction of a pod that was already unreachable is a repair, and no cause. */
    private static PodLoss firstLoss(PodLoss verdict, PodLoss end) {
        boolean repair = end.kind() == PodLoss.Kind.EVICTED && verdict.verdict() == VerdictKind.UNREACHABLE;
        return repair && end.seenNanos() - verdict.seenNanos() > 0 ? verdict : end;
    }

    /** A program's own lifeline closes before its supervisor can burn the fuse. Any other verdict names its cause. */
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
            // Members are told that a failed pod is gone.
            PodLoss ended = known.endedPods.get(uid);
            if ((cause.getVerdict() == VerdictKind.REPORTED || cause.getTrigger() == Cause.Trigger.DEPARTS)
                    && ended != null
                    && ended.kind() == PodLoss.Kind.FAILED) {
                return FailureKind.CRASHED;
            }
            seen.putAll(known.symptoms.getOrDefault(uid, Map.of()));
        }
        known.burns.forEach((uid, burn) -> {
            if (isWitness(uid, burn, cause) && burn.report().hasLostContact()) {
                seen.put(uid, burn.report().getLostContact().getSymptom());
            }
        });
        return FailureKind.of(cause, seen.values()).afterIsolation(cause, known);
    }

    /** Adds the times that the reports of the burn give, and returns the last step, if possible a survivor's. */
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
            // A delay of the report, or a stall of its agent, makes a time too late. So the earliest one counts.
            ReportedValues.before(nanos, report.getDetectionMilliseconds())
                    .filter(at -> isWitness(uid, burn, cause) && report.getDetectionMilliseconds() > 0)
                    .ifPresent(at -> times.merge(TimelineEvent.SUSPECTED, at, Math::min));
            ReportedValues.before(nanos, report.getLostContact().getSilentMilliseconds())
                    .filter(at -> isWitness(uid, burn, cause) && report.hasLostContact())
                    .ifPresent(at -> times.merge(TimelineEvent.LAST_HEARD, at, Math::min));
            if (report.hasLastStep() && (isSurvivor(uid, burn, cause) || !survivorsStep)) {
                ReportedValues.number(report.getLastStep()).ifPresent(steps::add);
                ReportedValues.before(nanos, report.getLastStep().getAgeMilliseconds())
                        .ifPresent(at -> times.merge(TimelineEvent.LAST_PROGRESS, at, Math::max));
            }
        }));
        return steps.stream().max(Long::compare);
    }

    static boolean isSurvivor(String uid, ReceivedBurn burn, Cause cause) {
        return !cause.getSubjectsList().contains(uid) && !burn.isByIsolationOf(uid);
    }

    private static boolean isWitness(String uid, ReceivedBurn burn, Cause cause) {
        return isSurvivor(uid, burn, cause)
                && burn.report().getCause().getSubjectsList().equals(cause.getSubjectsList());
    }
}

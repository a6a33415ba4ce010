package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.TimedStep;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gathers what agents report about one incident into its details. A report may be added again. Not thread-safe. */
final class IncidentObservations {
    private final Timeline timeline;
    /** Whether an earlier leader has dated the burn. Its points stay, so that a takeover causes no status write. */
    private final boolean restored;

    private final Map<String, LostContact.Symptom> symptoms = new HashMap<>();
    private String cause;
    private List<String> subjects;
    private String how = "";
    private boolean isolated;
    private List<IncidentDetails.Member> members = List.of();
    private Optional<Long> lastStep = Optional.empty();
    private Optional<Long> resumedStep = Optional.empty();

    /** Begins with an incident of which the operator learns now, or continues from its stored details. */
    IncidentObservations(Incident incident, long nowNanos) {
        cause = incident.cause();
        subjects = incident.subjects();
        restored = incident.details().isPresent();
        timeline = incident.details()
                .map(stored -> new Timeline(stored.timeline()))
                .orElseGet(() -> new Timeline(nowNanos));
        incident.details().ifPresent(stored -> {
            how = stored.how();
            members = stored.members();
            lastStep = stored.lastStep();
            resumedStep = stored.resumedStep();
        });
    }

    Timeline timeline() {
        return timeline;
    }

    /** Returns whether reports of the burn still count. A member that reports after the recovery was no survivor. */
    boolean needsBurns() {
        return restored ? !timeline.isAligned() : !timeline.has(TimelineEvent.NEXT_EPOCH);
    }

    /** Forgets what was seen of the subjects if the incident now has others. */
    void followSubjects(Incident incident) {
        if (!incident.subjects().equals(subjects)) {
            subjects = incident.subjects();
            symptoms.clear();
            isolated = false;
        }
    }

    /** Adds an observer's verdict. The burn has no symptom if a victim's command failed sooner than that. */
    void addVerdict(String observer, MemberReport report) {
        if (subjects.contains(report.getSubject()) && report.getSymptom() != LostContact.Symptom.SYMPTOM_UNSPECIFIED) {
            symptoms.putIfAbsent(observer, report.getSymptom());
        }
    }

    /** Adds the reports of the burn, by the UIDs of their pods. */
    void addBurns(Map<String, ReceivedBurn> burns) {
        if (restored) {
            burns.entrySet().stream()
                    .filter(entry -> isSurvivor(entry.getKey(), entry.getValue()))
                    .flatMap(entry -> entry.getValue().notifiedNanos().stream())
                    .min(Long::compare)
                    .ifPresent(nanos -> timeline.align(TimelineEvent.FIRST_NOTIFIED, nanos));
            return;
        }
        burns.forEach((uid, burn) -> burn.notifiedNanos().ifPresent(nanos -> {
            timeline.merge(TimelineEvent.FIRST_NOTIFIED, nanos, Math::min);
            if (isSurvivor(uid, burn)) {
                if (burns.size() > 1) {
                    timeline.merge(TimelineEvent.LAST_NOTIFIED, nanos, Math::max);
                }
                addDetection(uid, burn.report(), nanos);
            }
            if (burn.report().hasLastStep() && (isSurvivor(uid, burn) || lastStep.isEmpty())) {
                addLastStep(burn.report().getLastStep(), nanos);
            }
        }));
    }

    private boolean isSurvivor(String uid, ReceivedBurn burn) {
        return !subjects.contains(uid) && !burn.isByIsolationOf(uid);
    }

    private void addDetection(String observer, GroupReport report, long notifiedNanos) {
        if (!report.getCause().getSubjectsList().equals(subjects)) {
            return;
        }
        if (report.getDetectionMilliseconds() > 0) {
            ReportedValues.before(notifiedNanos, report.getDetectionMilliseconds())
                    .ifPresent(nanos -> timeline.merge(TimelineEvent.SUSPECTED, nanos, Math::min));
        }
        if (report.hasLostContact()) {
            symptoms.put(observer, report.getLostContact().getSymptom());
            // A delay of the report, or a stall of its agent, makes the time too late. So the earliest one counts.
            ReportedValues.before(notifiedNanos, report.getLostContact().getSilentMilliseconds())
                    .ifPresent(nanos -> timeline.merge(TimelineEvent.LAST_HEARD, nanos, Math::min));
        }
    }

    private void addLastStep(TimedStep step, long notifiedNanos) {
        lastStep = Stream.concat(lastStep.stream(), ReportedValues.number(step).stream())
                .max(Long::compare);
        ReportedValues.before(notifiedNanos, step.getAgeMilliseconds())
                .ifPresent(nanos -> timeline.merge(TimelineEvent.LAST_PROGRESS, nanos, Math::max));
    }

    /** Takes the first report of a step in a later epoch. Returns whether this is that report. */
    boolean addFirstStep(TimedStep step, long nowNanos) {
        if (resumedStep.isPresent() || ReportedValues.number(step).isEmpty()) {
            return false;
        }
        resumedStep = ReportedValues.number(step);
        ReportedValues.before(nowNanos, step.getAgeMilliseconds())
                .ifPresent(nanos -> timeline.set(TimelineEvent.FIRST_STEP, nanos));
        return true;
    }

    /**
     * Follows the incident's cause, which later reports may revise.
     *
     * @param saysIsolated whether a subject has reported that it was cut off
     */
    void explain(
            Incident incident,
            List<IncidentDetails.Member> named,
            Optional<CommandReport> command,
            boolean saysIsolated) {
        if (!restored || !incident.cause().equals(cause)) {
            cause = incident.cause();
            members = named;
            how = FailureKind.of(incident, symptoms.values(), command);
            command.ifPresentOrElse(
                    failed -> timeline.set(TimelineEvent.COMMAND_FAILED, failed.beganNanos()),
                    () -> timeline.remove(TimelineEvent.COMMAND_FAILED));
            timeline.noLaterThan(TimelineEvent.COMMAND_FAILED, TimelineEvent.FIRST_NOTIFIED);
        }
        isolated |= saysIsolated;
        how = isolated ? FailureKind.afterIsolation(how) : how;
    }

    boolean isHang() {
        return how.equals(FailureKind.HUNG);
    }

    IncidentDetails details() {
        return new IncidentDetails(how, members, timeline.points(), lastStep, resumedStep);
    }
}

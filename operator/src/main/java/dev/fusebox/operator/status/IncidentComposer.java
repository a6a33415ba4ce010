package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.FirstErrorStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.IncidentDetails;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Composes the incidents of a status, each with its {@link IncidentStory}. The next leader continues from the newest.
 * An older one changes only when it gets its first repair.
 */
final class IncidentComposer {
    private static final int MAX_INCIDENTS = 5;
    private static final int MAX_PODS = 32;
    private static final int MAX_LATER_FAILURES = 2;
    private static final int MAX_MESSAGE_LENGTH = 640;
    private static final String NO_ACTION = "None";

    private IncidentComposer() {}

    static List<IncidentStatus> incidents(GroupState state, Optional<FailureGroupStatus> before) {
        List<IncidentStatus> known = before.map(b -> b.incidents).orElse(List.of());
        if (state.incidents().isEmpty()) {
            return known;
        }
        Incident burn = state.incidents().get(0);
        String id = burn.epoch() + "-1";
        Optional<IncidentStatus> existing =
                known.stream().filter(i -> i.id.equals(id)).findFirst();
        Optional<IncidentStatus> newest = burn.withdrawn() ? Optional.empty() : Optional.of(newest(id, burn));
        List<IncidentStatus> incidents = Stream.concat(
                        newest.stream(),
                        known.stream().filter(i -> !i.id.equals(id)).map(i -> earlier(i, state)))
                .limit(MAX_INCIDENTS)
                .toList();
        IncidentRepairs repairs =
                new IncidentRepairs(incidents, state.remediation().done());
        for (IncidentStatus incident : incidents) {
            if (incident.id.equals(id)) {
                Optional<RemediationView.Done> done = repairs.of(incident);
                addOutcome(incident, done, forbidden(burn, state), existing);
                Stream<String> notes = Stream.concat(
                        Stream.concat(Stream.of(burn.rule()), done.map(RemediationView.Done::note).stream()),
                        laterFailures(burn, state));
                incident.message = message(incident, state, notes, existing.map(stored -> stored.message));
            } else if (NO_ACTION.equals(incident.action)) {
                repairs.of(incident).ifPresent(done -> addLateRepair(incident, done, state));
            }
        }
        return incidents;
    }

    private static IncidentStatus newest(String id, Incident burn) {
        IncidentStatus incident = new IncidentStatus();
        incident.id = id;
        incident.epoch = burn.epoch();
        incident.at = burn.at().truncatedTo(ChronoUnit.MILLIS).toString();
        incident.cause = burn.cause();
        burn.details().ifPresent(details -> addDetails(details, incident));
        incident.firstError =
                burn.firstError().map(IncidentComposer::firstError).orElse(null);
        incident.podUIDs = burn.subjects().stream().limit(MAX_PODS).toList();
        incident.notifiedMembers = burn.notifiedMembers();
        incident.replacingPods = burn.replacingPods() ? true : null;
        incident.detectionMilliseconds = burn.detectionMilliseconds().orElse(null);
        return incident;
    }

    /** A completed action takes precedence over a rule that blocks further ones. */
    private static void addOutcome(
            IncidentStatus incident,
            Optional<RemediationView.Done> done,
            Optional<String> forbidden,
            Optional<IncidentStatus> existing) {
        incident.action = done.map(RemediationView.Done::action)
                .or(() -> existing.map(s -> s.action))
                .orElse(NO_ACTION);
        incident.result = done.map(RemediationView.Done::result)
                .or(() -> forbidden.filter(reason -> NO_ACTION.equals(incident.action)))
                .or(() -> existing.map(s -> s.result))
                .orElse(null);
    }

    private static void addLateRepair(IncidentStatus incident, RemediationView.Done done, GroupState state) {
        incident.action = done.action();
        incident.result = done.result();
        incident.message = message(incident, state, Stream.of(done.note()), Optional.ofNullable(incident.message));
        // Only the newest incident keeps its result.
        incident.result = null;
    }

    /** Returns a note for each of the first members that have failed after the burn, but before the next epoch. */
    private static Stream<String> laterFailures(Incident burn, GroupState state) {
        return state.cases().stream()
                .filter(open -> open.epoch() == burn.epoch() && !burn.subjects().contains(open.uid()))
                .filter(open -> open.is(VerdictKind.UNREACHABLE) && !open.uncorroborated())
                .map(open -> laterFailure(open.name()))
                .limit(MAX_LATER_FAILURES);
    }

    private static String laterFailure(String pod) {
        return pod + " was declared failed too.";
    }

    /**
     * Returns the story, and below it one line for each note. Stored notes stay, because a new leader does not know them.
     * When a revised cause names a pod, the note about its failure goes.
     */
    private static String message(
            IncidentStatus incident, GroupState state, Stream<String> notes, Optional<String> stored) {
        List<String> outdated = FailureText.pods(incident).stream()
                .map(IncidentComposer::laterFailure)
                .toList();
        Stream<String> all = Stream.concat(
                        stored.stream().flatMap(String::lines).skip(1), notes)
                .filter(note -> !note.isEmpty() && !outdated.contains(note))
                .distinct();
        String message = Stream.concat(Stream.of(new IncidentStory(incident, state).text()), all)
                .collect(Collectors.joining("\n"));
        return message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH));
    }

    private static void addDetails(IncidentDetails details, IncidentStatus incident) {
        incident.how = details.how();
        incident.members =
                details.members().stream().map(IncidentComposer::member).toList();
        incident.votes = details.votes().isEmpty()
                ? null
                : details.votes().stream().map(IncidentComposer::vote).toList();
        incident.timeline =
                details.timeline().stream().map(IncidentComposer::point).toList();
        incident.lastStep = details.lastStep().orElse(null);
        incident.resumedStep = details.resumedStep().orElse(null);
    }

    private static IncidentStatus.Member member(IncidentDetails.Member member) {
        IncidentStatus.Member status = new IncidentStatus.Member();
        status.name = member.name();
        status.node = member.node();
        return status;
    }

    private static IncidentStatus.Vote vote(IncidentDetails.Vote vote) {
        IncidentStatus.Vote status = new IncidentStatus.Vote();
        status.member = vote.member();
        status.observer = vote.observer().name();
        status.node = vote.observer().node();
        status.phiMilli = vote.phiMilli();
        return status;
    }

    private static IncidentStatus.Point point(IncidentDetails.Point point) {
        IncidentStatus.Point status = new IncidentStatus.Point();
        status.event = point.event();
        status.milliseconds = point.milliseconds();
        return status;
    }

    private static FirstErrorStatus firstError(FirstError first) {
        CommandError error = first.getError();
        FirstErrorStatus status = new FirstErrorStatus();
        status.pod = first.getPodName();
        status.exitCode = error.getExitCode() == 0 ? null : error.getExitCode();
        status.step = error.hasStep() ? error.getStep() : null;
        status.errorLines = error.getLinesCount() == 0 ? null : String.join("\n", error.getLinesList());
        status.repeats = first.getRepeats();
        status.givenUp = first.getGivenUp() ? true : null;
        return status;
    }

    private static IncidentStatus earlier(IncidentStatus burn, GroupState state) {
        IncidentStatus incident = new IncidentStatus();
        incident.id = burn.id;
        incident.epoch = burn.epoch;
        incident.at = burn.at;
        incident.cause = burn.cause;
        incident.how = burn.how;
        incident.members = burn.members;
        incident.votes = burn.votes;
        incident.timeline = burn.timeline;
        incident.lastStep = burn.lastStep;
        incident.resumedStep = burn.resumedStep;
        incident.firstError = burn.firstError;
        incident.podUIDs = burn.podUIDs;
        incident.action = burn.action;
        incident.notifiedMembers = burn.notifiedMembers;
        // The rule that blocked a repair is left out, because an earlier incident no longer waits for it.
        boolean wasBlocked = NO_ACTION.equals(burn.action) && burn.result != null;
        incident.message = burn.message == null || wasBlocked
                ? message(incident, state, Stream.empty(), Optional.ofNullable(burn.message))
                : burn.message;
        return incident;
    }

    /** Returns the reason that blocks the repair of the first open case of the epoch, or of one of its pods. */
    private static Optional<String> forbidden(Incident burn, GroupState state) {
        List<String> uids = state.toJudge().stream()
                .filter(c -> c.epoch() == burn.epoch()
                        || (c.epoch() < burn.epoch() && burn.subjects().contains(c.uid())))
                .map(Case::uid)
                .toList();
        return state.remediation()
                .podsFirst()
                .filter(d -> uids.stream().limit(1).anyMatch(d.podUid()::equals))
                .flatMap(d -> d.blockedBy().stream())
                .findFirst()
                .map(Reason::text);
    }

    /** Returns the sentence that names the cause of a burn. */
    static String burnt(String cause) {
        return "The fuse burnt: " + cause + ".";
    }
}

package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.FailureKind;
import dev.fusebox.operator.health.incident.TimelineEvent;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells an incident in plain words: what failed, how many members were notified and how fast, what Fusebox did or what
 * blocks it, and when the group was whole again. The plugin and the page print this text. All times count from the first
 * sign of the failure. Pure.
 */
record IncidentStory(IncidentStatus incident, boolean ofService, Attempts attempts) {
    IncidentStory(IncidentStatus incident, GroupState state) {
        this(incident, state.isService(), state.attempts());
    }

    String text() {
        return Stream.of(Optional.of(failure()), notification(), streak(), repair(), rung(), ending())
                .flatMap(Optional::stream)
                .collect(Collectors.joining(". ", "", "."));
    }

    /** Returns whether the group has been whole again. */
    boolean isOver() {
        return point(TimelineEvent.WHOLE).isPresent();
    }

    private String failure() {
        return incident.how == null
                ? "The fuse burnt: " + incident.cause
                : FailureText.of(FailureText.how(incident), FailureText.pods(incident), FailureText.nodes(incident));
    }

    private Optional<String> notification() {
        String noun = namesFailedPods() ? " other member" : " member";
        String within = timeUntil(TimelineEvent.LAST_NOTIFIED)
                .or(() -> timeUntil(TimelineEvent.FIRST_NOTIFIED))
                .map(time -> " within " + time + (hasEarlySign() ? "" : " of the detection"))
                .orElse("");
        return Optional.ofNullable(incident.notifiedMembers)
                .filter(count -> count > 0)
                .map(count -> count + noun + (count == 1 ? " was" : "s were") + " notified" + within);
    }

    private Optional<String> streak() {
        return attempt()
                .filter(entry -> entry.attempt().end() == Attempt.End.FAILED && entry.streak() > 1)
                .map(entry -> "The job had failed " + entry.streak() + " times in a row without getting further");
    }

    /** Returns what the ladder did for the job. */
    private Optional<String> rung() {
        Optional<String> restart = point(TimelineEvent.COMMANDS_STARTED)
                .map(_ -> "Fusebox started all commands again, because they can only go on together");
        return attempt()
                .flatMap(Attempts.Entry::next)
                .map(rung -> switch (rung) {
                    case RESTART -> restart;
                    case NEW_POD ->
                        Optional.of("Fusebox asked for a new pod, because a restart in the old one would not help");
                    case ANOTHER_NODE ->
                        Optional.of("Fusebox asked for a pod on another node, because the evidence points to this one");
                    case HAND_OVER ->
                        Optional.of(
                                "Fusebox handed the job over to its controller; the event SteppedAside gives the reason");
                })
                .orElse(restart);
    }

    /** Once the group is whole, neither the lack of a repair nor the rule that blocked one matters. */
    private Optional<String> repair() {
        Optional<String> blocked = Stream.of(Reason.values())
                .filter(reason -> reason.text().equals(incident.result) && !isOver())
                .map(IncidentStory::blocked)
                .findFirst();
        return Stream.of(Action.Kind.values())
                .filter(kind -> kind != Action.Kind.NONE
                        && Reason.camelCase(kind.name()).equals(incident.action))
                .map(this::repair)
                .findFirst()
                .or(() -> blocked)
                .or(() -> Optional.of("Fusebox made no repair").filter(_ -> rung().isEmpty() && !isOver()));
    }

    /** In the mode Observe no repair is pending, so the story neither awaits one nor gives advice. */
    private static String blocked(Reason reason) {
        return reason == Reason.MODE_OBSERVE
                ? "Fusebox made no repair, because this group asks only for notifications (mode Observe)"
                : "No repair so far: " + reason.message();
    }

    private String repair(Action.Kind kind) {
        String done = switch (kind) {
            case NONE, MARK_UNREADY -> "marked the pod unready";
            case RESTART -> "restarted the pod";
            case EVICT -> "evicted the pod";
            case DELETE -> "deleted the pod";
            case FORCE_DELETE -> "deleted the pod by force";
            case CORDON -> "cordoned the node";
            case TAINT -> "tainted the node";
            case REMEDIATION_TEMPLATE -> "handed the node to its remediator";
        };
        return switch (Objects.requireNonNullElse(incident.result, "")) {
            case "TargetGone" -> "Fusebox would have " + done + ", but it had gone";
            case "Disobeyed" -> "Fusebox would have " + done + ", but its agent refused";
            default -> "Fusebox " + done;
        };
    }

    /** The story of a service ends with the time for which its failed pod got traffic. */
    private Optional<String> ending() {
        Optional<String> whole = timeUntil(TimelineEvent.WHOLE);
        if (!ofService) {
            return whole.map(time -> "The group was whole again after " + time);
        }
        Optional<String> served = whole.map(time -> "All members served again after " + time);
        FailureKind how = FailureText.how(incident);
        if (!namesFailedPods() || how == FailureKind.JOINED || how == FailureKind.REQUESTED) {
            return served;
        }
        return traffic()
                .map(traffic ->
                        traffic + served.map(sentence -> ". " + sentence).orElse(""))
                .or(() -> whole.map(time -> "The pod got traffic until all served again, after " + time))
                .or(() -> Optional.of("The pod was not seen to leave its Services"));
    }

    /** Returns how the failed pod's traffic has ended; empty if it has not. */
    private Optional<String> traffic() {
        String got = hasEarlySign() ? "The pod got traffic for " : "After the detection, the pod got traffic for ";
        return timeUntil(TimelineEvent.UNREADY)
                .map(time -> got + "at most " + time)
                .or(() -> timeUntil(TimelineEvent.LEFT_SERVICES)
                        .map(time -> got + time + ", until Fusebox took it out of its Services"));
    }

    /** Nothing shows when a server began to fail its check, so its times count from the detection. */
    private boolean hasEarlySign() {
        return Stream.of(TimelineEvent.LAST_HEARD, TimelineEvent.COMMAND_FAILED, TimelineEvent.HANG_REPORTED)
                .anyMatch(event -> point(event).isPresent());
    }

    private boolean namesFailedPods() {
        return !FailureText.pods(incident).isEmpty() && FailureText.how(incident) != FailureKind.LINK_BROKEN;
    }

    /** A service has no job whose attempts could be counted. */
    private Optional<Attempts.Entry> attempt() {
        return Optional.ofNullable(incident.epoch).filter(_ -> !ofService).flatMap(attempts::of);
    }

    /** The last progress before a failure is no sign of it, except in a hang. */
    private Optional<String> timeUntil(TimelineEvent event) {
        boolean hung = FailureText.how(incident) == FailureKind.HUNG;
        long firstSign = points().filter(
                        point -> hung || !TimelineEvent.LAST_PROGRESS.word().equals(point.event))
                .mapToLong(point -> point.milliseconds)
                .min()
                .orElse(0);
        return point(event).map(point -> duration(point.milliseconds - firstSign));
    }

    private Optional<IncidentStatus.Point> point(TimelineEvent event) {
        return points().filter(point -> event.word().equals(point.event)).findFirst();
    }

    private Stream<IncidentStatus.Point> points() {
        return Stream.ofNullable(incident.timeline).flatMap(List::stream).filter(point -> point.milliseconds != null);
    }

    private static String duration(long millis) {
        long tenths = Math.round(millis / 100.0);
        long seconds = Math.round(millis / 1_000.0);
        if (millis < 1_000) {
            return Math.max(1, millis) + " ms";
        }
        if (millis < 10_000) {
            return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10) + " s";
        }
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3_600 ? twoUnits(seconds, " min", " s") : twoUnits(seconds / 60, " h", " min");
    }

    private static String twoUnits(long value, String large, String small) {
        return value / 60 + large + (value % 60 == 0 ? "" : " " + value % 60 + small);
    }
}

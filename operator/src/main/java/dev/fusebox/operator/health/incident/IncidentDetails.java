package dev.fusebox.operator.health.incident;

import java.util.List;
import java.util.Optional;

/**
 * How an incident came about, and how the job recovered. It is shown to people, and decides no repair. Its words are
 * strings, so that those of a later release survive a rollback.
 *
 * @param votes those against the members, by member and observer
 * @param timeline in the order of time
 */
public record IncidentDetails(
        String how,
        List<Member> members,
        List<Vote> votes,
        List<Point> timeline,
        Optional<Long> lastStep,
        Optional<Long> resumedStep) {
    /** A pod, which may be gone. */
    public record Member(String name, String node) {}

    /** A vote against the pod of that name, with the observer's level of suspicion at that time, in thousandths. */
    public record Vote(String member, Member observer, int phiMilli) {}

    /** An event, and the time since the timeline's first one. */
    public record Point(String event, long milliseconds) {}
}

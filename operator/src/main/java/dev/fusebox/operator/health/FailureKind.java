package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.LostContact;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Says in one word how the members of an incident failed. Agents and supervisors of every release give the details of a
 * cause as fixed phrases, so those are matched. Pure.
 */
final class FailureKind {
    static final String HUNG = "Hung";

    private static final String KILLED = "Killed";
    private static final String CRASHED = "Crashed";
    private static final String SILENT = "Silent";
    private static final String CUT_OFF = "CutOff";
    private static final String UNREACHABLE = "Unreachable";
    private static final String UNCLEAR = "Unclear";
    private static final Pattern EXIT = Pattern.compile("rank \\d+ ended with exit code \\d+\\)");

    private FailureKind() {}

    /**
     * Returns the word for the incident.
     *
     * @param symptoms what each observer saw of an unreachable member
     * @param command the report of the command that failed first
     */
    static String of(Incident incident, Collection<LostContact.Symptom> symptoms, Optional<CommandReport> command) {
        String cause = incident.cause();
        String word = cause.split(" ", 2)[0];
        String detail = cause.substring(cause.indexOf('(') + 1);
        if (command.isPresent() && !word.equals(UNCLEAR)) {
            return command.get().symptom() == CommandFailure.Symptom.KILLED ? KILLED : CRASHED;
        }
        if (incident.isByDeletion() || incident.isByJoin()) {
            return incident.isByJoin() ? "Joined" : "Left";
        }
        return switch (word) {
            case UNREACHABLE -> ofSymptoms(symptoms);
            case "Isolated" -> CUT_OFF;
            case "LinkDegraded" -> "LinkBroken";
            case "ApplicationFailed" ->
                detail.startsWith("lifeline closed") ? CRASHED : unlessDerived(detail, "Unhealthy");
            case "Reported" ->
                detail.startsWith("its pod is gone") || detail.startsWith("its node")
                        ? "Left"
                        : unlessDerived(detail, CRASHED);
            case "Signal" -> ofSignal(detail);
            default -> UNCLEAR;
        };
    }

    /** Returns the word for a member that has said that it was cut off, and so has not lost its host. */
    static String afterIsolation(String how) {
        return how.equals(SILENT) || how.equals(UNREACHABLE) ? CUT_OFF : how;
    }

    /** A lossy link may let one observer's probe through, so the majority decides. A tie goes to the host's answer. */
    private static String ofSymptoms(Collection<LostContact.Symptom> symptoms) {
        int refused = Collections.frequency(symptoms, LostContact.Symptom.REFUSED);
        int unresponsive = Collections.frequency(symptoms, LostContact.Symptom.UNRESPONSIVE);
        if (Collections.frequency(symptoms, LostContact.Symptom.SILENT) > refused + unresponsive) {
            return SILENT;
        }
        if (refused > 0) {
            return KILLED;
        }
        return unresponsive > 0 ? "Frozen" : UNREACHABLE;
    }

    /** A cause that was found from the errors of other commands has the verdict, but not its reason. */
    private static String unlessDerived(String detail, String how) {
        return detail.startsWith(EpochEvidence.DECLARED_FAILED) ? UNCLEAR : how;
    }

    private static String ofSignal(String detail) {
        if (detail.startsWith("MemberHangs: ") || detail.startsWith("AllRanksWait: ")) {
            return HUNG;
        }
        if (EXIT.matcher(detail).matches()) {
            return CRASHED;
        }
        // A command that lost a peer or its agent is a victim, and a cause without a detail may have been cut short.
        return detail.startsWith("rank ") || detail.startsWith("Signal") ? UNCLEAR : "Requested";
    }
}

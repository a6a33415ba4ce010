package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Collection;
import java.util.Collections;

/** How the members of an incident failed. docs/reference/incidents.md explains the values. */
enum FailureKind {
    KILLED,
    CRASHED,
    FROZEN,
    SILENT,
    CUT_OFF,
    UNREACHABLE,
    HUNG,
    UNHEALTHY,
    LINK_BROKEN,
    LEFT,
    JOINED,
    REQUESTED,
    UNCLEAR;

    /** Takes what each observer saw of an unreachable member. */
    static FailureKind of(Cause cause, Collection<LostContact.Symptom> symptoms) {
        return switch (cause.getTrigger()) {
            case REQUESTED -> REQUESTED;
            case HANG -> HUNG;
            case COMMAND_FAILED, PROCESS_ENDED -> CRASHED;
            case UNHEALTHY -> UNHEALTHY;
            case JOINED -> JOINED;
            case DEPARTS, OTHER_DEPARTS, POD_REMOVED -> LEFT;
            case COMMAND_LOST_PEER, AGENT_LOST, MEMBERS_CHANGED -> UNCLEAR;
            case NONE, UNRECOGNIZED ->
                switch (cause.getVerdict()) {
                    case UNREACHABLE -> ofSymptoms(symptoms);
                    case ISOLATED -> CUT_OFF;
                    case LINK_DEGRADED -> LINK_BROKEN;
                    case LEFT -> LEFT;
                    default -> UNCLEAR;
                };
        };
    }

    static boolean isDeletion(Cause cause) {
        return cause.getVerdict() == VerdictKind.LEFT
                || cause.getTrigger() == Cause.Trigger.DEPARTS
                || cause.getTrigger() == Cause.Trigger.OTHER_DEPARTS;
    }

    /** A lossy link may let one observer's probe through, so the majority decides. A tie goes to the host's answer. */
    private static FailureKind ofSymptoms(Collection<LostContact.Symptom> symptoms) {
        int refused = Collections.frequency(symptoms, LostContact.Symptom.REFUSED);
        int unresponsive = Collections.frequency(symptoms, LostContact.Symptom.UNRESPONSIVE);
        if (Collections.frequency(symptoms, LostContact.Symptom.SILENT) > refused + unresponsive) {
            return SILENT;
        }
        if (refused > 0) {
            return KILLED;
        }
        return unresponsive > 0 ? FROZEN : UNREACHABLE;
    }

    /** A member that has said that it was cut off has not lost its host. */
    FailureKind afterIsolation(Cause cause, EpochEvidence known) {
        boolean isolated = !Collections.disjoint(known.isolated, cause.getSubjectsList());
        return isolated && (this == SILENT || this == UNREACHABLE) ? CUT_OFF : this;
    }

    /** Returns the name in the status. */
    String word() {
        return Reason.camelCase(name());
    }
}

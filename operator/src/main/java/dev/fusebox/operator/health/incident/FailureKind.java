package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the pods of an incident failed, as the status shows it in the field {@code how}. Several kinds are told apart by
 * what the other pods (the peers) see when they try to reach the failed pod's agent.
 */
public enum FailureKind {
    /** A signal killed a process, or connections to the agent's port are refused. */
    KILLED,
    /** A command, a container or the pod has failed, or a lifeline has closed. */
    CRASHED,
    /** The pod's kernel accepts connections, but its agent does not answer. */
    FROZEN,
    /** Not even the pod's kernel answers, as after a power loss or a cut network. */
    SILENT,
    /** The pod kept running, and has reported that it heard too few of its peers. */
    CUT_OFF,
    /** The pod does not answer, and no peer has reported how its connections fail. */
    UNREACHABLE,
    /** The program made no progress. */
    HUNG,
    /** The application has failed its check, or the agent alone was terminated. */
    UNHEALTHY,
    /** The pod runs, but its link to some or all of its peers is broken. */
    LINK_BROKEN,
    /** The member left, or its pod or node was deleted. */
    LEFT,
    /** The commands restarted to take in a member that had joined. */
    JOINED,
    /** An application asked for the epoch to end. */
    REQUESTED,
    /** The evidence fits none or several of the other kinds. */
    UNCLEAR;

    /** Classifies a cause. For an unreachable pod, {@code symptoms} has what each of its observing peers saw. */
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

    /** Returns whether the cause is a pod's departure, as by a deletion or an eviction, and not a fault. */
    static boolean isDeletion(Cause cause) {
        return cause.getVerdict() == VerdictKind.LEFT
                || cause.getTrigger() == Cause.Trigger.DEPARTS
                || cause.getTrigger() == Cause.Trigger.OTHER_DEPARTS;
    }

    /**
     * Classifies an unreachable pod. When the peers disagree, the pod is silent only if most of them got no answer from
     * its kernel. They need not all agree, because a lossy link may let one attempt through. Otherwise the pod counts
     * as killed if any peer was refused, and else as frozen if its kernel accepted a connection.
     */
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

    /**
     * When a pod that seemed silent or unreachable reports later that it was cut off, returns {@link #CUT_OFF}, because
     * the report shows that the pod kept running.
     */
    FailureKind afterIsolation(Cause cause, EpochEvidence known) {
        boolean isolated = !Collections.disjoint(known.isolated, cause.getSubjectsList());
        return isolated && (this == SILENT || this == UNREACHABLE) ? CUT_OFF : this;
    }

    /** Reads the name in a status. One that this release does not know counts as none. */
    public static Optional<FailureKind> named(@Nullable String word) {
        return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
    }

    /** Returns the name in the status. */
    String word() {
        return Reason.camelCase(name());
    }
}

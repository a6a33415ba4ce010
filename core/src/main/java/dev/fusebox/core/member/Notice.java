package dev.fusebox.core.member;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.Hindrance;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Optional;

/** A notification for the application and the operator. */
public sealed interface Notice {
    /** Returns the group and epoch concerned. */
    GroupEpoch groupEpoch();

    /** The first vote against a member is active. */
    record MemberSuspected(GroupEpoch groupEpoch, MemberId subject, int votes, int observers, int levelMilli)
            implements Notice {}

    /** The suspicion was cleared: no vote is active any more, and no verdict was reached. */
    record MemberRefuted(GroupEpoch groupEpoch, MemberId subject) implements Notice {}

    /**
     * A member was declared failed.
     *
     * @param link what this member sees of the subject, if it observes it and has reached the verdict itself
     */
    record MemberFailed(
            GroupEpoch groupEpoch,
            Verdict verdict,
            int votes,
            int observers,
            int levelMilli,
            Optional<Contact.Link> link)
            implements Notice {}

    /**
     * The members that failed together, reported once no further verdict has followed for a while. Comes after their
     * {@link MemberFailed} notices.
     */
    record MembersReported(GroupEpoch groupEpoch, List<MemberId> subjects) implements Notice {
        public MembersReported {
            subjects = List.copyOf(subjects);
        }
    }

    /** A member left as planned. */
    record MemberLeft(GroupEpoch groupEpoch, MemberId subject) implements Notice {}

    /** A failed member is reachable and trusted again. */
    record MemberRecovered(GroupEpoch groupEpoch, MemberId subject) implements Notice {}

    /** A member of the roster was heard for the first time in this epoch, or has returned after a leave. */
    record MemberJoined(GroupEpoch groupEpoch, MemberId subject) implements Notice {}

    /** A member of the roster did not join within the startup grace period. */
    record MemberMissing(GroupEpoch groupEpoch, MemberId subject) implements Notice {}

    /** Lists the observers that cannot reach the subject; empty when the links have recovered. */
    record LinkDegraded(GroupEpoch groupEpoch, MemberId subject, List<MemberId> blindObservers) implements Notice {
        public LinkDegraded {
            blindObservers = List.copyOf(blindObservers);
        }
    }

    /** The job makes no progress, and waits for these members. There are none if all its ranks wait. */
    record HangDetected(GroupEpoch groupEpoch, Hang hang) implements Notice {}

    /** The hang no longer stands: the job progresses, the epoch is over, or the evidence is gone. */
    record HangEnded(GroupEpoch groupEpoch, Hang hang) implements Notice {}

    /** The limit for a lifeless job restarts nothing, for a new reason. */
    record RestartHindered(GroupEpoch groupEpoch, Hindrance hindrance) implements Notice {}

    /** This member applied and acknowledges a new revision of the roster. */
    record RosterAcknowledged(GroupEpoch groupEpoch, long revision) implements Notice {}

    /** All members have joined and are watched. */
    record FuseIntact(GroupEpoch groupEpoch, long revision) implements Notice {}

    /**
     * The fuse burnt. Sent once per epoch.
     *
     * @param detectionNanos time from this member's first suspicion of a subject of the cause until now; 0 if it had
     *     none
     * @param contact present if the cause is an unreachable member that this one observes
     */
    record FuseBurnt(GroupEpoch groupEpoch, BurnCause cause, long detectionNanos, Optional<Contact> contact)
            implements Notice {
        /** Creates the notice of a member that has not observed the failure. */
        public FuseBurnt(GroupEpoch groupEpoch, BurnCause cause, long detectionNanos) {
            this(groupEpoch, cause, detectionNanos, Optional.empty());
        }
    }

    /**
     * This member is no longer in the group. {@link RemovalReason#POD_ENDING} is followed by a second notice if the pod
     * is then deleted by force.
     */
    record RemovedFromGroup(GroupEpoch groupEpoch, RemovalReason reason) implements Notice {}
}

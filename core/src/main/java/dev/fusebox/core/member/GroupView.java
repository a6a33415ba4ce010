package dev.fusebox.core.member;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of one group as a member sees it, for display, the local API and metrics.
 *
 * @param cause present when burnt
 * @param ringSeed that of the roster
 */
public record GroupView(
        GroupEpoch groupEpoch,
        long revision,
        FuseState fuse,
        Optional<BurnCause> cause,
        List<MemberView> members,
        Progress progress,
        long ringSeed) {
    public GroupView {
        members = List.copyOf(members);
    }

    /** Creates a view of a group whose progress is unknown, and whose roster has no ring seed. */
    public GroupView(
            GroupEpoch groupEpoch, long revision, FuseState fuse, Optional<BurnCause> cause, List<MemberView> members) {
        this(groupEpoch, revision, fuse, cause, members, Progress.UNKNOWN, Roster.NO_RING_SEED);
    }

    /** Returns a copy with that progress. */
    public GroupView with(Progress known) {
        return new GroupView(groupEpoch, revision, fuse, cause, members, known, ringSeed);
    }

    /** The state of a member. */
    public enum MemberState {
        /** In the roster, but has not joined this epoch yet. */
        FORMING,
        /** Has not joined within the startup grace period. */
        MISSING,
        HEALTHY,
        SUSPECTED,
        FAILED,
        LEFT
    }

    /**
     * One member as this one sees it.
     *
     * @param levelMilli the local suspicion level in thousandths; 0 if this member does not observe it
     * @param votes distinct observers that vote
     * @param observers number of observers
     * @param uncorroborated whether the verdict is enough for a burn only
     * @param blindObservers the observers that cannot reach the member while others can
     */
    public record MemberView(
            RosterMember member,
            MemberState state,
            Optional<VerdictKind> verdict,
            int levelMilli,
            int votes,
            int observers,
            boolean uncorroborated,
            List<MemberId> blindObservers) {
        public MemberView {
            blindObservers = List.copyOf(blindObservers);
        }
    }
}

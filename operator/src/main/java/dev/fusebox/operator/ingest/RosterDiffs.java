package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterDiff;
import dev.fusebox.proto.v1.RosterMember;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Computes the differences between rosters, and keeps the latest. The streams of a group get the same two instances of
 * a roster in a row, so a revision costs one comparison instead of one for each member. Thread-safe.
 */
public final class RosterDiffs {
    /** Slow streams have older rosters, and some members get a variant that forbids restarts. */
    private static final int MAX_KEPT = 16;

    private final Deque<Result> latest = new ArrayDeque<>();

    private record Result(Roster base, OperatorMessage whole, OperatorMessage shortest) {}

    /** Returns the difference of the message's roster from {@code base}, or the message itself if that is shorter. */
    @SuppressWarnings("ReferenceEquality") // equals would compare all members.
    synchronized OperatorMessage shortest(Roster base, OperatorMessage whole) {
        for (Result known : latest) {
            if (known.base() == base && known.whole() == whole) {
                return known.shortest();
            }
        }
        RosterDiff diff = diff(base, whole.getRoster());
        OperatorMessage shortest = diff.getSerializedSize() < whole.getRoster().getSerializedSize()
                ? OperatorMessage.newBuilder().setRosterDiff(diff).build()
                : whole;
        if (latest.size() == MAX_KEPT) {
            latest.removeLast();
        }
        latest.addFirst(new Result(base, whole, shortest));
        return shortest;
    }

    /** Compares two rosters in one pass. The result is minimal if both are sorted by id, and correct in any case. */
    private static RosterDiff diff(Roster base, Roster roster) {
        RosterDiff.Builder diff = RosterDiff.newBuilder()
                .setBaseEpoch(base.getGroupEpoch().getEpoch())
                .setBaseRevision(base.getRevision())
                .setSize(roster.getMembersCount());
        Roster.Builder changed = roster.toBuilder().clearMembers();
        if (base.getFirstError().equals(roster.getFirstError())) {
            changed.clearFirstError();
        }
        if (base.getBlame().equals(roster.getBlame())) {
            changed.clearBlame();
        }
        List<RosterMember> before = base.getMembersList();
        int next = 0;
        for (RosterMember member : roster.getMembersList()) {
            while (next < before.size() && before.get(next).getId().compareTo(member.getId()) < 0) {
                diff.addRemoved(before.get(next++).getId());
            }
            boolean known = next < before.size() && before.get(next).getId().equals(member.getId());
            if (!known || !before.get(next).equals(member)) {
                changed.addMembers(member);
            }
            if (known) {
                next++;
            }
        }
        before.subList(next, before.size()).forEach(member -> diff.addRemoved(member.getId()));
        return diff.setChanged(changed).build();
    }
}

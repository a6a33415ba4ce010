package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterDiff;
import dev.fusebox.proto.v1.RosterMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Replaces each roster on one stream by its difference from the group's previous roster on that stream. With whole
 * rosters, the bytes of a rolling update grow with the cube of the group's size. The remembered rosters are shared with
 * other streams. Not thread-safe.
 */
public final class RosterDiffEncoder {
    /** The rosters of further groups are sent whole. */
    private static final int MAX_GROUPS = 64;

    private final Map<String, Roster> written = HashMap.newHashMap(1);

    /** Returns what to write for the message. The result must be written, and in the order of the calls. */
    public OperatorMessage encode(OperatorMessage message) {
        if (message.hasGroupRemoved()) {
            written.remove(message.getGroupRemoved().getGroup());
        }
        if (!message.hasRoster()) {
            return message;
        }
        Roster roster = message.getRoster();
        String group = roster.getGroupEpoch().getGroup();
        Roster base = written.size() < MAX_GROUPS ? written.put(group, roster) : written.replace(group, roster);
        if (base == null) {
            return message;
        }
        RosterDiff diff = diff(base, roster);
        return diff.getSerializedSize() < roster.getSerializedSize()
                ? OperatorMessage.newBuilder().setRosterDiff(diff).build()
                : message;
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

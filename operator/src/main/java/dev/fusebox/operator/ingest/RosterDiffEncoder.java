package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Roster;
import java.util.HashMap;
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
    private final RosterDiffs diffs;

    /** Creates the encoder of one stream. All streams of an operator share {@code diffs}. */
    public RosterDiffEncoder(RosterDiffs diffs) {
        this.diffs = diffs;
    }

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
        return base == null ? message : diffs.shortest(base, message);
    }
}

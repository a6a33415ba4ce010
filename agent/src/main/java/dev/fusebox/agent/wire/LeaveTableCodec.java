package dev.fusebox.agent.wire;

import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.roster.Roster;
import java.util.ArrayList;
import java.util.List;

/** Codec for the leaves and returns that the members of a large group relay. */
final class LeaveTableCodec {
    private LeaveTableCodec() {}

    static dev.fusebox.proto.v1.LeaveTable encode(LeaveTable table) {
        dev.fusebox.proto.v1.LeaveTable.Builder wire =
                dev.fusebox.proto.v1.LeaveTable.newBuilder().setGroupEpoch(GroupCodec.encode(table.groupEpoch()));
        for (LeaveTable.Entry entry : table.entries()) {
            wire.addMemberHashes(entry.memberHash()).addCounts(entry.count());
        }
        return wire.build();
    }

    static LeaveTable decode(dev.fusebox.proto.v1.LeaveTable wire) {
        int size = FieldValidator.count("leave table", wire.getMemberHashesCount(), Roster.MAX_MEMBERS);
        FieldValidator.inRange("number of counts", wire.getCountsCount(), size, size);
        List<LeaveTable.Entry> entries = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            int count = FieldValidator.inRange("count", wire.getCounts(i), 1, LeaveTable.MAX_COUNT);
            entries.add(new LeaveTable.Entry(wire.getMemberHashes(i), count));
        }
        return new LeaveTable(GroupCodec.decode(wire.getGroupEpoch()), entries);
    }
}

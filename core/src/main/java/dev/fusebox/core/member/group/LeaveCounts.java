package dev.fusebox.core.member.group;

import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.overlay.StableHash;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How often each member of an epoch has left or returned; odd while it has left. Only a member itself raises its count,
 * and tables merge by maximum, so the order in which they arrive does not matter (as with the incarnations of SWIM: Das
 * et al., DSN 2002, section 4.2). Not thread-safe.
 */
final class LeaveCounts {
    private Roster roster;

    /** Indexed by member number. */
    private int[] counts;

    /** Member numbers by the hash of the id. Filled at first use, because most revisions see no leave. */
    private final Map<Long, Integer> numbers = new HashMap<>();

    LeaveCounts(Roster roster) {
        this.roster = roster;
        this.counts = new int[roster.size()];
    }

    /** Applies a later revision. A member that was removed and added again starts at 0. */
    void revised(Roster newer) {
        int[] before = counts;
        counts = new int[newer.size()];
        for (int number = 0; number < before.length; number++) {
            int now = newer.numberOf(roster.byNumber(number).id());
            if (now != Roster.NOT_FOUND
                    && newer.byNumber(now).joinedRevision()
                            == roster.byNumber(number).joinedRevision()) {
                counts[now] = before[number];
            }
        }
        roster = newer;
        numbers.clear();
    }

    /** Returns the member's count; 0 if it has never left or is not in the roster. */
    int of(MemberId member) {
        int number = roster.numberOf(member);
        return number == Roster.NOT_FOUND ? 0 : counts[number];
    }

    boolean hasLeft(MemberId member) {
        return of(member) % 2 == 1;
    }

    /**
     * Raises this member's own count if it states the opposite. That announces a leave or a return, and refutes a count
     * from an earlier session or a lying peer.
     *
     * @return whether the count rose
     */
    boolean stateOwn(MemberId self, boolean left) {
        boolean rises = hasLeft(self) != left && of(self) < LeaveTable.MAX_COUNT;
        if (rises) {
            counts[roster.numberOf(self)]++;
        }
        return rises;
    }

    /** Merges a peer's table, and returns the members whose count rose. Ignores members that are not in the roster. */
    List<MemberId> merge(LeaveTable table) {
        List<MemberId> risen = new ArrayList<>();
        Map<Long, Integer> byHash = numbers();
        for (LeaveTable.Entry entry : table.entries()) {
            Integer number = byHash.get(entry.memberHash());
            if (number != null && entry.count() > counts[number]) {
                counts[number] = entry.count();
                risen.add(roster.byNumber(number).id());
            }
        }
        return risen;
    }

    /** Returns the count that the table states for the member; 0 if it has no entry. */
    static int statedIn(LeaveTable table, MemberId member) {
        long hash = hash(member);
        for (LeaveTable.Entry entry : table.entries()) {
            if (entry.memberHash() == hash) {
                return entry.count();
            }
        }
        return 0;
    }

    LeaveTable table() {
        List<LeaveTable.Entry> entries = new ArrayList<>();
        for (int number = 0; number < counts.length; number++) {
            if (counts[number] > 0) {
                entries.add(new LeaveTable.Entry(hash(roster.byNumber(number).id()), counts[number]));
            }
        }
        return new LeaveTable(roster.groupEpoch(), entries);
    }

    private Map<Long, Integer> numbers() {
        if (numbers.isEmpty()) {
            for (int number = 0; number < roster.size(); number++) {
                numbers.put(hash(roster.byNumber(number).id()), number);
            }
        }
        return numbers;
    }

    private static long hash(MemberId member) {
        return StableHash.of(member.value());
    }
}

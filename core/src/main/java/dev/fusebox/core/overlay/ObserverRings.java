package dev.fusebox.core.overlay;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The ring orders of a roster's members. Ring i orders them by {@link StableHash} of (group, epoch, i, member), equal
 * hashes by id. Members are numbered by id, nodes by their first member. Immutable.
 */
final class ObserverRings {
    private final MemberId[] ids;
    private final int[] nodes;
    private final int[][] order;
    private final int[][] place;

    /**
     * Computes the ring orders of these members.
     *
     * @param members distinct, in any order
     * @param rings K, 1 or more; capped at the number of members minus 1
     */
    ObserverRings(GroupEpoch groupEpoch, Collection<RosterMember> members, int rings) {
        if (rings < 1) {
            throw new IllegalArgumentException("a group has at least 1 ring, not " + rings);
        }
        List<RosterMember> sorted =
                members.stream().sorted(Comparator.comparing(RosterMember::id)).toList();
        Map<String, Integer> nodeNumbers = new HashMap<>();
        sorted.forEach(member -> nodeNumbers.putIfAbsent(member.node(), nodeNumbers.size()));
        ids = sorted.stream().map(RosterMember::id).toArray(MemberId[]::new);
        nodes = sorted.stream()
                .mapToInt(member -> nodeNumbers.getOrDefault(member.node(), 0))
                .toArray();
        order = new int[Math.clamp(ids.length - 1, 0, rings)][];
        place = new int[order.length][ids.length];
        for (int i = 1; i < ids.length; i++) {
            if (ids[i].equals(ids[i - 1])) {
                throw new IllegalArgumentException("member " + ids[i] + " is listed twice in " + groupEpoch);
            }
        }
        for (int ring = 0; ring < order.length; ring++) {
            order[ring] = order(StableHash.begin(groupEpoch.group(), groupEpoch.epoch(), ring));
            for (int at = 0; at < ids.length; at++) {
                place[ring][order[ring][at]] = at;
            }
        }
    }

    private int[] order(long state) {
        long[] hashes = Arrays.stream(ids)
                .mapToLong(id -> StableHash.end(state, id.value()))
                .toArray();
        return IntStream.range(0, ids.length)
                .boxed()
                .sorted(Comparator.comparingLong(member -> hashes[member]))
                .mapToInt(member -> member)
                .toArray();
    }

    /** Returns the number of members. */
    int size() {
        return ids.length;
    }

    /** Returns the number of rings: K, capped at the number of members minus 1. */
    int count() {
        return order.length;
    }

    /** Returns the member's number; negative if it is not in the roster. */
    int numberOf(MemberId id) {
        return Arrays.binarySearch(ids, id);
    }

    MemberId id(int member) {
        return ids[member];
    }

    int node(int member) {
        return nodes[member];
    }

    /** Returns the member {@code steps} places after the given one, or before it if negative. Wraps at most once. */
    int neighbour(int ring, int member, int steps) {
        int at = place[ring][member] + steps;
        return order[ring][at < 0 ? at + ids.length : at < ids.length ? at : at - ids.length];
    }
}

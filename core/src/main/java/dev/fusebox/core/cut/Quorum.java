package dev.fusebox.core.cut;

import dev.fusebox.core.roster.MemberId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The vote thresholds for one subject. Votes count per node if the observers run on at least two nodes, otherwise per
 * observer. (Votes counted per node could not reach a quorum counted in pods on a cluster of three nodes.)
 *
 * @param size K', the count if all observers vote
 * @param byNode whether voters on one node count once
 * @param high H: votes needed for a verdict after the suspicion timeout
 * @param low L: votes needed for a slow verdict or a degraded link
 */
public record Quorum(int size, boolean byNode, int high, int low) {
    /** Creates a quorum with H = max(2, ceil(2K'/3)) and L = ceil(K'/3). */
    public Quorum(int size, boolean byNode) {
        this(size, byNode, Math.max(2, (2 * size + 2) / 3), (size + 2) / 3);
    }

    /** Returns the quorum of these observers. */
    public static Quorum of(Collection<MemberId> observers, Map<MemberId, String> nodes) {
        int distinctNodes = distinct(observers, nodes).size();
        return distinctNodes >= 2 ? new Quorum(distinctNodes, true) : new Quorum(observers.size(), false);
    }

    /** Returns the number of votes that these voters count for. */
    public int count(Collection<MemberId> voters, Map<MemberId, String> nodes) {
        return byNode ? distinct(voters, nodes).size() : new HashSet<>(voters).size();
    }

    private static Set<String> distinct(Collection<MemberId> members, Map<MemberId, String> nodes) {
        Set<String> distinct = new HashSet<>();
        for (MemberId member : members) {
            distinct.add(nodes.getOrDefault(member, ""));
        }
        return distinct;
    }
}

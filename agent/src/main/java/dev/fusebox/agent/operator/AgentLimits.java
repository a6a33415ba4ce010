package dev.fusebox.agent.operator;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.group.MembershipView;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The limits on all groups of one agent together. Members and peers must fit its heap: an agent that runs out of memory
 * burns all its groups. Any single group fits. Pure.
 */
final class AgentLimits {
    /** Members advertise this many epochs. One more would displace another, which peers would treat as lost. */
    static final int MAX_GROUPS = FuseTable.MAX_ADVERTISED;

    static final int MAX_MEMBERS = 4_000;
    static final int MAX_PEERS = 450;

    private AgentLimits() {}

    /** Describes the limit that the roster would exceed next to those of the agent's other groups; empty if it fits. */
    static Optional<String> exceededBy(Roster roster, List<Roster> current) {
        List<Roster> all = new ArrayList<>(current);
        all.removeIf(
                other -> other.groupEpoch().group().equals(roster.groupEpoch().group()));
        all.add(roster);
        return above(all.size(), MAX_GROUPS, "groups")
                .or(() -> above(all.stream().mapToInt(Roster::size).sum(), MAX_MEMBERS, "members"))
                .or(() -> above(peers(all), MAX_PEERS, "peers"));
    }

    private static Optional<String> above(long count, int limit, String what) {
        return count > limit ? Optional.of(count + " " + what + ", and the limit is " + limit) : Optional.empty();
    }

    /** Estimates the streams. In a large group these go to K observers, K subjects and the subjects' other observers. */
    private static long peers(List<Roster> all) {
        long estimate = others(all.stream().filter(roster -> roster.size() <= MembershipView.MESH_SIZE))
                + all.stream()
                        .filter(roster -> roster.size() > MembershipView.MESH_SIZE)
                        .mapToLong(roster -> roster.detection().observersPerMember())
                        .map(k -> k * (k + 1))
                        .sum();
        // Groups with common members share streams. Counting them takes time, so it is done only if it matters.
        return estimate <= MAX_PEERS ? estimate : Math.min(estimate, others(all.stream()));
    }

    /** Returns the number of distinct members, without this agent. */
    private static long others(Stream<Roster> rosters) {
        return Math.max(
                0,
                rosters.flatMap(roster -> roster.members().stream())
                                .map(RosterMember::id)
                                .distinct()
                                .count()
                        - 1);
    }
}

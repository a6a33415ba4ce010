package dev.fusebox.lab.rings;

import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;

/**
 * Statistics of one group's watch graph.
 *
 * @param observersMin the smallest number of distinct observers of a member
 * @param observersMax the largest number of distinct observers of a member
 * @param subjectsMin the smallest number of distinct subjects of a member
 * @param subjectsMax the largest number of distinct subjects of a member
 * @param sameNode the number of edges with observer and subject on the same node
 * @param edgesChangedByOneJoin the number of edges that appear or disappear when one more member joins
 */
public record RingCounts(
        int observersMin, int observersMax, int subjectsMin, int subjectsMax, int sameNode, int edgesChangedByOneJoin) {
    private static final GroupEpoch GROUP = new GroupEpoch("rings", 1);

    /** An observer and a subject. */
    private record Edge(MemberId observer, MemberId subject) {}

    /**
     * Computes the statistics for members m0, m1, ..., assigned round robin to nodes n0, n1, ...
     *
     * @param members 1 or more
     * @param observers K, 1 or more
     * @param nodes 1 or more; the joining member continues the round robin
     */
    public static RingCounts of(int members, int observers, int nodes) {
        List<RosterMember> withJoiner = members(members + 1, nodes);
        List<RosterMember> group = withJoiner.subList(0, members);
        WatchGraph graph = new WatchGraph(GROUP, group, observers);
        Set<Edge> edges = edges(graph, group);
        Set<Edge> after = edges(new WatchGraph(GROUP, withJoiner, observers), withJoiner);
        IntSummaryStatistics watching =
                group.stream().mapToInt(m -> graph.observersOf(m.id()).size()).summaryStatistics();
        IntSummaryStatistics watched =
                group.stream().mapToInt(m -> graph.subjectsOf(m.id()).size()).summaryStatistics();
        return new RingCounts(
                watching.getMin(),
                watching.getMax(),
                watched.getMin(),
                watched.getMax(),
                sameNode(graph, group),
                without(edges, after) + without(after, edges));
    }

    /** Computes the statistics with every member, including the joining one, on its own node. */
    public static RingCounts of(int members, int observers) {
        return of(members, observers, members + 1);
    }

    private static List<RosterMember> members(int count, int nodes) {
        List<RosterMember> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new RosterMember(new MemberId("m" + i), "m" + i, "", "n" + i % nodes, "", 1));
        }
        return members;
    }

    private static Set<Edge> edges(WatchGraph graph, List<RosterMember> members) {
        Set<Edge> edges = new HashSet<>();
        for (RosterMember subject : members) {
            graph.observersOf(subject.id()).forEach(observer -> edges.add(new Edge(observer, subject.id())));
        }
        return edges;
    }

    private static int sameNode(WatchGraph graph, List<RosterMember> members) {
        int count = 0;
        for (RosterMember subject : members) {
            for (RosterMember observer : members) {
                boolean together = observer.node().equals(subject.node());
                count += together && graph.observersOf(subject.id()).contains(observer.id()) ? 1 : 0;
            }
        }
        return count;
    }

    private static int without(Set<Edge> edges, Set<Edge> others) {
        Set<Edge> rest = new HashSet<>(edges);
        rest.removeAll(others);
        return rest.size();
    }
}

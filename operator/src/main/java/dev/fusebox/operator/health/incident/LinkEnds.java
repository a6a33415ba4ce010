package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.CommandFailure.Symptom;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the pods at the ends of a failed connection. When a node's link to the training network dies, no process fails
 * by itself. The processes on both sides only report that they have lost each other, and either may be first. Pure.
 */
final class LinkEnds {
    /** The errors within this time of the first come from the link, and later ones from the processes that ended. */
    private static final long FIRST_ERRORS_NANOS = 2_000_000_000L;

    /** A start of all pods can meet two nodes with dead links. */
    private static final int MAX_ENDS = 4;

    private LinkEnds() {}

    /** Returns whether commands have failed, and each says only that it has lost a peer. */
    static boolean explains(EpochEvidence evidence) {
        Collection<CommandReport> reports = evidence.reports.values();
        return !reports.isEmpty() && reports.stream().allMatch(report -> report.symptom() == Symptom.LOST_PEER);
    }

    /**
     * Returns the UIDs of the few pods among which the dead link is. When errors name their peers, these are the pods
     * that explain all such connections with the fewest dead links. Otherwise they are the pods with the first errors.
     * No link is suspected if the pods are many, or all of a job that is no pair, as when all ranks time out. Nor is one
     * when a member is silent, has been declared failed, or has exited without an error, because that member is the
     * peer that the others have lost.
     *
     * @param hasExited tells by UID whether a member's supervisor has exited. In a drain, that can show before the
     *     pod's deletion does
     */
    static List<String> of(EpochEvidence evidence, Predicate<String> hasExited) {
        Predicate<String> isLostPeer =
                uid -> !evidence.hasReported(uid) || (hasExited.test(uid) && !evidence.reports.containsKey(uid));
        if (!evidence.verdicts.isEmpty() || evidence.members.keySet().stream().anyMatch(isLostPeer)) {
            return List.of();
        }
        Collection<CommandReport> all = evidence.reports.values();
        long origin = all.iterator().next().beganNanos();
        long earliest = all.stream()
                .mapToLong(report -> report.beganNanos() - origin)
                .min()
                .orElseThrow();
        List<CommandReport> first = all.stream()
                .filter(report -> report.beganNanos() - origin - earliest < FIRST_ERRORS_NANOS)
                .toList();
        Set<String> ends = new TreeSet<>();
        List<List<String>> connections = first.stream()
                .flatMap(report -> peer(report, evidence).map(peer -> List.of(report.uid(), peer)))
                .toList();
        if (connections.isEmpty()) {
            first.forEach(report -> ends.add(report.uid()));
        } else {
            ends.addAll(commonEnds(connections));
            if (ends.isEmpty()) {
                ends.addAll(endsOfTwoLinks(connections));
            }
        }
        return ends.size() <= Math.clamp(evidence.members.size() - 1, 2, MAX_ENDS) ? List.copyOf(ends) : List.of();
    }

    private static Set<String> commonEnds(List<List<String>> connections) {
        Set<String> ends = new TreeSet<>(connections.getFirst());
        connections.forEach(ends::retainAll);
        return ends;
    }

    /** For connections without a common end. Returns the pods of each pair that is at an end of every connection. */
    private static Set<String> endsOfTwoLinks(List<List<String>> connections) {
        Set<String> ends = new TreeSet<>();
        for (String pod : connections.getFirst()) {
            Set<String> partners = commonEnds(
                    connections.stream().filter(pair -> !pair.contains(pod)).toList());
            if (!partners.isEmpty()) {
                ends.add(pod);
                ends.addAll(partners);
            }
        }
        return ends;
    }

    /** An address that several pods share, as on the host's network, identifies none of them. */
    private static Stream<String> peer(CommandReport report, EpochEvidence evidence) {
        List<String> uids = report.peerAddress().stream()
                .flatMap(address -> evidence.members.values().stream()
                        .filter(member -> member.address().equals(address)))
                .map(CauseRule.Member::uid)
                .toList();
        return uids.size() == 1 ? uids.stream() : Stream.empty();
    }
}

package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Evidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the votes by which members were declared failed in one epoch, so that the incident can show them. A vote is
 * the statement of one pod's agent, the observer, that it cannot reach another pod, the subject. The operator needs its
 * own copy, because agents withdraw votes, and forget them when the epoch is over. Not thread-safe.
 */
final class EpochVotes {
    /** The most votes that the CustomResourceDefinition allows in an incident. No member has more observers. */
    private static final int MAX_VOTES = 16;

    /**
     * The highest level of suspicion that the CustomResourceDefinition allows. The level is the value of the observer's
     * phi accrual failure detector, in thousandths.
     */
    private static final int MAX_PHI_MILLI = 300_000;

    /** The level of suspicion at each observer's first vote: by the subject's UID, then by the observer's. */
    private final Map<String, Map<String, Integer>> levels = new HashMap<>();

    /** Adds an observer's first vote against a member. */
    void add(String observer, Evidence vote) {
        Map<String, Integer> against = levels.computeIfAbsent(vote.getSubject(), subject -> new HashMap<>());
        if (against.size() < MAX_VOTES) {
            long level = Integer.toUnsignedLong(vote.getVote().getLevelMilli());
            against.putIfAbsent(observer, (int) Math.min(level, MAX_PHI_MILLI));
        }
    }

    /**
     * Returns the votes against the pods with the given UIDs. Each pod gets an equal share of the incident's limit, so
     * that the votes against one pod do not crowd out the others.
     */
    List<IncidentDetails.Vote> against(List<String> uids, Map<String, IncidentDetails.Member> names) {
        return uids.stream()
                .flatMap(uid -> against(uid, names).stream().limit(MAX_VOTES / uids.size()))
                .toList();
    }

    private List<IncidentDetails.Vote> against(String uid, Map<String, IncidentDetails.Member> names) {
        IncidentDetails.Member member = names.get(uid);
        List<IncidentDetails.Vote> votes = new ArrayList<>();
        levels.getOrDefault(uid, Map.of()).forEach((voter, level) -> {
            IncidentDetails.Member observer = names.get(voter);
            if (member != null && observer != null) {
                votes.add(new IncidentDetails.Vote(member.name(), observer, level));
            }
        });
        votes.sort(Comparator.comparing(vote -> vote.observer().name()));
        return votes;
    }
}

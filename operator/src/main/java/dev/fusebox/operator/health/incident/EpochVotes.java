package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Evidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the votes of a burnt epoch for its incident, because agents withdraw them, and forget them with the epoch.
 * Not thread-safe.
 */
final class EpochVotes {
    /** The limits of the CustomResourceDefinition. No member has more observers than an incident has votes. */
    private static final int MAX_VOTES = 16;

    private static final int MAX_PHI_MILLI = 300_000;

    /** The level of each observer's first vote, by the UIDs of subject and observer. */
    private final Map<String, Map<String, Integer>> levels = new HashMap<>();

    /** Adds a vote, unless its weight says that it does not count. */
    void add(String observer, Evidence vote) {
        Map<String, Integer> against = levels.computeIfAbsent(vote.getSubject(), subject -> new HashMap<>());
        if (vote.getVote().getWeight() > 0 && against.size() < MAX_VOTES) {
            long level = Integer.toUnsignedLong(vote.getVote().getLevelMilli());
            against.putIfAbsent(observer, (int) Math.min(level, MAX_PHI_MILLI));
        }
    }

    /** Returns the votes against those pods. If there are too many, each pod gets an equal share. */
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

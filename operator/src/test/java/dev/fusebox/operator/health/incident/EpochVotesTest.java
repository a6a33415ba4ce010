package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EpochVotesTest {
    private final EpochVotes votes = new EpochVotes();
    private final Map<String, IncidentDetails.Member> names = new HashMap<>();

    @Test
    void firstVoteOfEachObserverIsKeptInTheOrderOfTheirNames() {
        vote("y", "a", 9_000);
        vote("x", "a", 12_000);
        vote("y", "a", 300_000);
        vote("a", "x", 8_000);

        assertThat(votes.against(List.of("a"), names))
                .containsExactly(
                        new IncidentDetails.Vote("pod-a", new IncidentDetails.Member("pod-x", "node-x"), 12_000),
                        new IncidentDetails.Vote("pod-a", new IncidentDetails.Member("pod-y", "node-y"), 9_000));
    }

    @Test
    void levelThatTheApiServerWouldRefuseIsCapped() {
        vote("x", "a", 300_001);
        vote("y", "a", -1);

        assertThat(votes.against(List.of("a"), names))
                .extracting(IncidentDetails.Vote::phiMilli)
                .containsExactly(300_000, 300_000);
    }

    @Test
    void membersShareSixteenVotesEqually() {
        List<String> members = List.of("a", "b");
        members.forEach(member -> IntStream.range(0, 40).forEach(observer -> vote("o" + observer, member, 9_000)));

        assertThat(votes.against(members, names))
                .hasSize(16)
                .filteredOn(vote -> vote.member().equals("pod-b"))
                .hasSize(8);
    }

    private void vote(String observer, String subject, int levelMilli) {
        for (String uid : List.of(observer, subject)) {
            names.put(uid, new IncidentDetails.Member("pod-" + uid, "node-" + uid));
        }
        Vote.Builder vote = Vote.newBuilder().setLevelMilli(levelMilli);
        votes.add(
                observer,
                Evidence.newBuilder().setSubject(subject).setVote(vote).build());
    }
}

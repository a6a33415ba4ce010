package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.wire.RosterDiff;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentLimitsTest {
    /** Returns a roster of this agent and others, whose ids have the prefix. */
    static Roster group(String name, int size, String prefix) {
        List<RosterMember> members = IntStream.range(0, size)
                .mapToObj(i -> new RosterMember(new MemberId(i == 0 ? "self" : prefix + "-" + i), "", "", "", "", 1))
                .toList();
        return new Roster(new GroupEpoch(name, 1), 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    @ParameterizedTest(name = "{0} groups of {1}, the same pods: {2}")
    @CsvSource({
        "64, 8, false, 65 groups",
        "4, 1000, false, 5000 members",
        "7, 64, false, 504 peers",
        "15, 65, false, 480 peers",
        "62, 64, true, 4032 members",
        "40, 100, true, 4100 members"
    })
    void agentAcceptsGroupsUpToItsGroupMemberAndPeerLimitsAndRefusesOneMore(
            int groups, int size, boolean samePods, String excess) {
        List<Roster> all = IntStream.rangeClosed(0, groups)
                .mapToObj(i -> group("g" + i, size, samePods ? "m" : "m" + i))
                .toList();

        assertThat(AgentLimits.exceededBy(all.getFirst(), all.subList(0, groups)))
                .isEmpty();
        assertThat(AgentLimits.exceededBy(all.getLast(), all.subList(0, groups)).orElseThrow())
                .startsWith(excess);
    }

    private static StreamRosters withARefusal() {
        StreamRosters rosters = new StreamRosters();
        rosters.remove("earlier");
        rosters.refuse("refused");
        rosters.accept(group("held", 3, "m"));
        return rosters;
    }

    @Test
    void agentRetriesARefusedGroupOnlyAfterSomeGroupHasShrunk() {
        StreamRosters removed = withARefusal();
        removed.remove("held");
        StreamRosters otherSmaller = withARefusal();
        otherSmaller.accept(group("held", 2, "m"));
        StreamRosters itselfSmaller = withARefusal();
        RosterDiff diff = new RosterDiff(1, 1, group("refused", 0, "m"), Set.of(new MemberId("m-1")), 9);

        assertThat(itselfSmaller.complete(diff)).isEmpty();
        assertThat(List.of(removed, otherSmaller, itselfSmaller)).allMatch(StreamRosters::mayHaveRoom);
        assertThat(withARefusal().mayHaveRoom()).isFalse();
    }
}

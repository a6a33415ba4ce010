package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.detect.CounterExchange.Fault;
import dev.fusebox.core.detect.CounterExchange.Heard;
import dev.fusebox.core.detect.CounterExchange.Send;
import dev.fusebox.core.detect.GossipTable.Entry;
import dev.fusebox.core.roster.MemberId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests member a in a group of a to c, where five rounds without growth are a failure. */
class GossipCounterTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final MemberId C = new MemberId("c");
    private static final MemberId STRANGER = new MemberId("x");
    private static final int FAIL_AFTER = 5;

    private final Random random = new Random(11);
    private final GossipCounter a = new GossipCounter(A, 7, FAIL_AFTER);
    private final FixedGroup group = FixedGroup.of(List.of(A, B, C), B, C);

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            a.round(group, random);
        }
    }

    private Heard hears(MemberId member, long session, long counter) {
        return a.receive(B, new GossipTable(List.of(new Entry(member, session, counter))), group);
    }

    private boolean grows(MemberId member, long session, long counter) {
        return hears(member, session, counter).grown().contains(member);
    }

    private Send sent() {
        return a.round(group, random).getFirst();
    }

    private List<Entry> told() {
        return ((GossipTable) sent().payload()).entries();
    }

    @Test
    void gossipRoundIncrementsTheOwnCounterAndSendsTheTableToOnePeer() {
        assertThat(told()).containsExactly(new Entry(A, 7, 1));
        hears(B, 3, 40);
        assertThat(told()).containsExactly(new Entry(A, 7, 2), new Entry(B, 3, 40));
        for (int i = 0; i < 3; i++) {
            assertThat(a.round(group, random))
                    .singleElement()
                    .satisfies(s -> assertThat(s.to()).isIn(B, C));
        }
    }

    @Test
    void gossipMergeKeepsTheHighestCounterOfEachMember() {
        assertThat(grows(B, 3, 40)).isTrue();
        assertThat(grows(B, 3, 39)).isFalse();
        assertThat(grows(B, 3, 40)).isFalse();
        assertThat(told()).contains(new Entry(B, 3, 40));
        assertThat(grows(B, 3, 41)).isTrue();
    }

    @Test
    void gossipEntryOfALaterSessionWinsEvenWithALowerCounter() {
        hears(B, 3, 40);
        assertThat(grows(B, 4, 1)).isTrue();
        assertThat(grows(B, 3, 900)).isFalse();
    }

    @Test
    void gossipIsNeitherSentToNorAboutAMemberThatIsConsideredFailed() {
        hears(B, 3, 40);
        rounds(3);
        hears(C, 2, 9);
        rounds(1);
        Send atTheThreshold = sent();
        assertThat(atTheThreshold.to()).isEqualTo(C);
        assertThat(((GossipTable) atTheThreshold.payload()).entries())
                .extracting(Entry::member)
                .containsExactly(A, C);
    }

    @Test
    void gossipRemembersAFailedMemberForAWhileSoAStaleTableCannotReviveIt() {
        hears(B, 3, 40);
        rounds(2 * FAIL_AFTER - 1);
        assertThat(grows(B, 3, 40)).isFalse();
        rounds(1);
        assertThat(grows(B, 3, 2)).isTrue();
    }

    @Test
    void higherGossipCounterRevivesAMemberThatWasConsideredFailed() {
        hears(B, 3, 40);
        rounds(FAIL_AFTER + 1);
        assertThat(grows(B, 3, 41)).isTrue();
        assertThat(told()).contains(new Entry(B, 3, 41));
    }

    @Test
    void gossipGoesToAFailedMemberOnlyInEveryTenthRound() {
        List<Integer> roundsToTheFailed = new ArrayList<>();
        for (int round = 1; round <= 300; round++) {
            hears(C, 2, round);
            if (sent().to().equals(B) && round > 2 * FAIL_AFTER) {
                roundsToTheFailed.add(round);
            }
        }
        assertThat(roundsToTheFailed).hasSizeBetween(5, 25).allMatch(round -> round % 10 == 0);
    }

    @Test
    void implausiblyHighGossipCounterIsRejectedAsOutOfRange() {
        hears(B, 3, 40);
        assertThat(hears(B, 3, Long.MAX_VALUE)).isEqualTo(new Heard(List.of(), List.of(), Set.of(Fault.OUT_OF_RANGE)));
        assertThat(grows(B, 3, 1_040)).isTrue();
    }

    @Test
    void gossipEntryAboutTheReceiverIsRejectedIfAheadOfItsOwnCounterOrSession() {
        rounds(3);
        assertThat(hears(A, 7, 3).faults()).isEmpty();
        assertThat(hears(A, 7, 4)).isEqualTo(Heard.dropped(Fault.OUT_OF_RANGE));
        assertThat(hears(A, 8, 1)).isEqualTo(Heard.dropped(Fault.OUT_OF_RANGE));
    }

    @Test
    void gossipDropsTablesFromNonMembersAndSkipsEntriesAboutNonMembers() {
        GossipTable table = new GossipTable(List.of(new Entry(STRANGER, 1, 5), new Entry(C, 1, 5)));
        assertThat(a.receive(STRANGER, table, group)).isEqualTo(Heard.dropped(Fault.STRANGER));
        Heard heard = a.receive(B, table, group);
        assertThat(heard.grown()).containsExactly(C);
        assertThat(heard.faults()).containsExactly(Fault.STRANGER);
        assertThat(told()).extracting(Entry::member).containsExactly(A, C);
    }

    @Test
    void gossipForgetsRemovedMembersAndSendsNothingWhenNoPeerIsLeft() {
        hears(B, 3, 40);
        assertThat(a.round(FixedGroup.of(List.of(A)), random)).isEmpty();
        assertThat(told()).extracting(Entry::member).containsExactly(A);
    }

    @Test
    void gossipAmongSixteenMembersDetectsTheDeadMemberAndSuspectsNoLiveOne() {
        List<MemberId> all =
                IntStream.range(0, 16).mapToObj(i -> new MemberId("m" + i)).toList();
        Map<MemberId, GossipCounter> living = new LinkedHashMap<>();
        all.forEach(m -> living.put(m, new GossipCounter(m, 1, 16)));
        Map<List<MemberId>, Integer> lastGrowth = new HashMap<>();
        MemberId dead = all.getLast();
        for (int round = 0; round < 400; round++) {
            if (round == 300) {
                living.remove(dead);
            }
            Map<MemberId, Send> sends = new LinkedHashMap<>();
            living.forEach((from, member) -> {
                MemberId[] others = all.stream().filter(m -> !m.equals(from)).toArray(MemberId[]::new);
                member.round(FixedGroup.of(all, others), random).forEach(s -> sends.put(from, s));
            });
            for (Map.Entry<MemberId, Send> sent : sends.entrySet()) {
                MemberId to = sent.getValue().to();
                if (living.containsKey(to)) {
                    Heard heard = living.get(to)
                            .receive(sent.getKey(), sent.getValue().payload(), FixedGroup.of(all));
                    for (MemberId grown : heard.grown()) {
                        lastGrowth.put(List.of(to, grown), round);
                    }
                }
            }
            for (MemberId observer : living.keySet()) {
                for (MemberId subject : all) {
                    int silence = round - lastGrowth.getOrDefault(List.of(observer, subject), 0);
                    if (!subject.equals(observer) && round > 20 && living.containsKey(subject)) {
                        assertThat(silence).isLessThan(16);
                    }
                    if (round == 399 && subject.equals(dead)) {
                        assertThat(silence).isGreaterThanOrEqualTo(16);
                    }
                }
            }
        }
    }

    @Test
    void gossipEntryRejectsACounterOfZero() {
        assertThatThrownBy(() -> new Entry(A, 1, 0)).hasMessage("a counter is 1 or more, not 0");
    }
}

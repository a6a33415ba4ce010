package dev.fusebox.measure.falsealarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderCutTest {
    private static final LeaderCut GOOD = new LeaderCut(16_000, 31_000, 33_000, 4, 4);

    @Test
    void leaderCutFailsWhenAgentsNeedOver15SecondsToFindTheNewLeader() {
        assertThat(LeaderCut.meetsBounds(List.of(GOOD))).isTrue();
        assertThat(LeaderCut.meetsBounds(List.of(GOOD, new LeaderCut(10_000, 25_001, 33_000, 4, 4))))
                .isFalse();
    }

    @Test
    void leaderCutFailsWhenTheNextEpochLacksAReachableMember() {
        assertThat(LeaderCut.meetsBounds(List.of(GOOD, new LeaderCut(16_000, 17_000, 18_000, 4, 2))))
                .isFalse();
    }

    @Test
    void tableHasARowOfPercentilesForEachPhaseOfTheFailover() {
        assertThat(LeaderCut.table(List.of(GOOD, new LeaderCut(14_000, 14_500, 15_000, 4, 2))))
                .isEqualTo("""
                        ms                                       p50     p99    last
                        from the cut until another leads       14000   16000   16000
                        from then until it has all agents        500   15000   15000
                        from the cut until it has all agents   14500   31000   31000
                        from the cut until intact again        15000   33000   33000
                        leader: 1 of 2 next epochs had all members that could be reached
                        """);
        assertThat(LeaderCut.table(List.of())).isEmpty();
    }
}

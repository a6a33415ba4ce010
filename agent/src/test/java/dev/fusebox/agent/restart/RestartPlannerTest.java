package dev.fusebox.agent.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestartPlannerTest {
    private static final long BURN = Nanos.ofMillis(10_000);
    private final RestartPlanner planner = new RestartPlanner();

    static GroupEpoch epoch(long number) {
        return new GroupEpoch("team/g", number);
    }

    static PodRules rules(long epoch, boolean restarts, int delayMilliseconds) {
        return new PodRules(epoch(epoch), restarts, new RestartRule(true, delayMilliseconds, 2, 60), Optional.empty());
    }

    @Test
    void burnSchedulesAPodRestartAfterTheConfiguredDelay() {
        planner.rules(rules(7, true, 1_500));
        assertThat(planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN)).isTrue();

        assertThat(planner.pending()).isTrue();
        assertThat(planner.nextDeadlineNanos()).isEqualTo(BURN + Nanos.ofMillis(1_500));
        assertThat(planner.pollDue(BURN + Nanos.ofMillis(1_499))).isEmpty();
        assertThat(planner.pollDue(BURN + Nanos.ofMillis(1_500))).containsExactly(epoch(7));
        assertThat(planner.pollDue(BURN + Nanos.ofMillis(9_999))).isEmpty();
        assertThat(planner.pending()).isFalse();
    }

    @Test
    void burnSchedulesNoRestartWithoutTheRestartFateOrForAnUnknownGroup() {
        planner.rules(rules(7, false, 0));
        assertThat(planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN)).isFalse();
        assertThat(planner.burnt(new GroupEpoch("other", 7), BurnCause.Kind.VERDICT, BURN))
                .isFalse();
        assertThat(planner.pending()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(BurnCause.Kind.class)
    void everyBurnCauseExceptNotFormedSchedulesARestart(BurnCause.Kind cause) {
        planner.rules(rules(7, true, 0));
        assertThat(planner.burnt(epoch(7), cause, BURN)).isEqualTo(cause != BurnCause.Kind.NOT_FORMED);
    }

    @Test
    void secondBurnOfTheSameEpochSchedulesNoSecondRestart() {
        planner.rules(rules(7, true, 1_000));
        assertThat(planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN)).isTrue();
        assertThat(planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN + 1)).isFalse();
        assertThat(planner.nextDeadlineNanos()).isEqualTo(BURN + Nanos.ofMillis(1_000));
    }

    /** Otherwise the restart would burn the next epoch. */
    @Test
    void rulesOfTheNextEpochCancelAScheduledRestart() {
        planner.rules(rules(7, true, 1_000));
        planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN);
        assertThat(planner.rules(rules(8, true, 1_000))).containsExactly(epoch(7));
        assertThat(planner.pending()).isFalse();
        assertThat(planner.burnt(epoch(7), BurnCause.Kind.TOMBSTONE, BURN)).isFalse();
    }

    @Test
    void newRosterRevisionKeepsAScheduledRestartButUpdatesItsRule() {
        planner.rules(rules(7, true, 1_000));
        planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN);
        planner.rules(new PodRules(epoch(7), true, RestartRule.FORBIDDEN, Optional.empty()));
        assertThat(planner.pending()).isTrue();
        assertThat(planner.rule(epoch(7)).allowed()).isFalse();
    }

    @Test
    void restartRulesOfAnOlderEpochAreIgnored() {
        planner.rules(rules(8, true, 0));
        planner.rules(rules(7, false, 0));
        assertThat(planner.burnt(epoch(8), BurnCause.Kind.VERDICT, BURN)).isTrue();
    }

    @Test
    void removingAGroupCancelsItsScheduledRestart() {
        planner.rules(rules(7, true, 1_000));
        planner.burnt(epoch(7), BurnCause.Kind.VERDICT, BURN);
        assertThat(planner.removed("team/g")).containsExactly(epoch(7));
        assertThat(planner.pending()).isFalse();
        assertThat(planner.rule(epoch(7)).allowed()).isFalse();
    }
}

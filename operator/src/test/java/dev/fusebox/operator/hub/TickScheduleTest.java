package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private final TickSchedule schedule = new TickSchedule();

    @Test
    void tickScheduleGivesEachGroupOneTurnPerRound() {
        int turns = 0;
        for (int tick = 0; tick < TickSchedule.TICKS; tick++) {
            schedule.next();
            turns += (int) IntStream.range(0, 100)
                    .filter(n -> schedule.isTurnOf("shop/g" + n, TickSchedule.TICKS))
                    .count();
        }
        assertThat(turns).isEqualTo(100);
    }

    @Test
    void repairsAreReviewedEveryTickWithOpenCasesAndOncePerSecondWithout() {
        int withCase = 0;
        int without = 0;
        for (int tick = 0; tick < TickSchedule.TICKS; tick++) {
            schedule.next();
            withCase += schedule.judges(true, TickSchedule.FEW_PODS) ? 1 : 0;
            without += schedule.judges(false, TickSchedule.FEW_PODS) ? 1 : 0;
        }

        assertThat(withCase).isEqualTo(TickSchedule.TICKS);
        assertThat(without).isEqualTo(TickSchedule.TICKS / TickSchedule.TICKS_PER_SECOND);
    }

    @Test
    void repairsAreReviewedOnlyOncePerSecondWhenThereAreManyPods() {
        int reviews = 0;
        for (int tick = 0; tick < TickSchedule.TICKS_PER_SECOND; tick++) {
            schedule.next();
            reviews += schedule.judges(true, TickSchedule.FEW_PODS + 1) ? 1 : 0;
        }
        assertThat(reviews).isOne();
    }

    @Test
    void tickIntervalGrowsAfterASlowTickToLeaveTimeForInput() {
        assertThat(TickSchedule.intervalNanos(1_000_000)).isEqualTo(TickSchedule.TICK_NANOS);
        assertThat(TickSchedule.intervalNanos(300_000_000)).isEqualTo(600_000_000);
        assertThat(TickSchedule.intervalNanos(60_000_000_000L)).isEqualTo(61_000_000_000L);
    }
}

package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TickScheduleTest {
    private final TickSchedule schedule = new TickSchedule();

    @Test
    void eachGroupHasItsTurnOnceInARound() {
        int turns = 0;
        for (int tick = 0; tick < TickSchedule.TICKS; tick++) {
            schedule.next();
            turns += (int) IntStream.range(0, 100)
                    .filter(n -> schedule.isTurnOf("shop/g" + n))
                    .count();
        }
        assertThat(turns).isEqualTo(100);
    }

    @Test
    void casesAreJudgedWithEveryTickAndTheirAbsenceOncePerSecond() {
        int withCase = 0;
        int without = 0;
        for (int tick = 0; tick < TickSchedule.TICKS; tick++) {
            schedule.next();
            withCase += schedule.judges(true) ? 1 : 0;
            without += schedule.judges(false) ? 1 : 0;
        }

        assertThat(withCase).isEqualTo(TickSchedule.TICKS);
        assertThat(without).isEqualTo(TickSchedule.TICKS / TickSchedule.TICKS_WITHOUT_CASES);
    }
}

package dev.fusebox.core.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An interval of 200 ms. */
class HeartbeatScheduleTest {
    private static final long MS = 1_000_000L;
    private static final long INTERVAL = 200 * MS;

    private final Random random = new Random(3);
    private final HeartbeatSchedule schedule = new HeartbeatSchedule();

    private boolean due(long milliseconds) {
        return schedule.due(INTERVAL, random, milliseconds * MS);
    }

    @Test
    void heartbeatMayBeSentAtMostAQuarterOfAnIntervalEarly() {
        schedule.start(1_000 * MS);
        assertThat(due(949)).isFalse();
        assertThat(due(950)).isTrue();
        assertThat(due(950)).isFalse();
    }

    @Test
    void nextHeartbeatIsScheduledOneIntervalAfterALateHeartbeatWasSent() {
        schedule.start(1_000 * MS);
        assertThat(due(1_700)).isTrue();
        assertThat(schedule.nextNanos() / MS).isBetween(1_890L, 1_910L);
    }

    @Test
    void heartbeatPeriodVariesRandomlyByUpToFivePercent() {
        schedule.start(0);
        List<Long> periods = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            long now = schedule.nextNanos();
            assertThat(schedule.due(INTERVAL, random, now)).isTrue();
            periods.add((schedule.nextNanos() - now) / MS);
        }
        assertThat(periods).allMatch(period -> period >= 190 && period <= 210);
        assertThat(periods.stream().distinct()).hasSizeGreaterThan(15);
    }

    @Test
    void heartbeatIsNeverDueWhenNoneIsScheduled() {
        schedule.start(Nanos.NEVER);
        assertThat(due(1_000_000)).isFalse();
        assertThat(schedule.exceeds(INTERVAL, 0)).isTrue();
    }

    /**
     * Each heartbeat wakes its receivers half a millisecond later, and they send their own at once if it is nearly due.
     */
    @Test
    void heartbeatSchedulesOfMembersThatWakeEachOtherBecomeSynchronised() {
        List<HeartbeatSchedule> members =
                IntStream.range(0, 5).mapToObj(i -> new HeartbeatSchedule()).toList();
        members.forEach(member -> member.start(random.nextLong(INTERVAL)));
        List<Long> wakeUps = new ArrayList<>();
        for (long now = 0; now < 2_000 * INTERVAL; now = next(members)) {
            wakeUps.add(now);
            beat(members, now);
        }
        List<Long> late = wakeUps.subList(wakeUps.size() - 500, wakeUps.size());
        assertThat(IntStream.range(1, late.size()).mapToLong(i -> (late.get(i) - late.get(i - 1)) / MS))
                .as("from one wake-up to the next, when they are in step")
                .allMatch(period -> period >= 185 && period <= 210);
    }

    private void beat(List<HeartbeatSchedule> members, long now) {
        boolean anybody = false;
        for (HeartbeatSchedule member : members) {
            anybody |= now >= member.nextNanos() && member.due(INTERVAL, random, now);
        }
        for (HeartbeatSchedule member : members) {
            if (anybody) {
                member.due(INTERVAL, random, now + MS / 2);
            }
        }
    }

    private static long next(List<HeartbeatSchedule> members) {
        return members.stream().mapToLong(HeartbeatSchedule::nextNanos).min().orElseThrow();
    }
}

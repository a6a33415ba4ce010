package dev.fusebox.operator.health.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitClockTest {
    private final WaitClock clock = new WaitClock(9);

    @Test
    void waitGoesOnWhileOneOfThePodsIsLeft() {
        assertThat(waitedAt(0, "a", "b")).isEqualTo(540);
        assertThat(waitedAt(50, "a", "c")).isEqualTo(590);
    }

    @Test
    void podsThatReplaceAllOthersDoNotInheritTheirWait() {
        waitedAt(0, "a", "b");
        assertThat(waitedAt(50, "c", "d")).isZero();
        assertThat(waitedAt(70, "c", "d")).isEqualTo(20);
    }

    private long waitedAt(int second, String... pods) {
        clock.follow(Set.of(pods));
        return clock.update(true, Set.of(), TimeUnit.SECONDS.toNanos(second));
    }
}

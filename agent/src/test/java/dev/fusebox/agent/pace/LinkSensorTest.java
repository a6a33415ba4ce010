package dev.fusebox.agent.pace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.proto.v1.Links;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkSensorTest {
    private final TestingEnvironment time = new TestingEnvironment(input -> {});
    private final PodPace pace = new PodPace();
    private final List<Runnable> readings = new ArrayList<>();
    private long step;

    @BeforeEach
    void start() {
        new LinkSensor(pace, Links::getDefaultInstance, readings::add, Runnable::run, time::nowNanos)
                .start(time.scheduler());
    }

    private void work(int seconds) {
        for (int second = 0; second < seconds; second++) {
            pace.onStep(step++, time.nowNanos());
            time.run(1_000);
        }
    }

    @Test
    void linksAreReadOnceAMinuteWhileTheJobWorks() {
        time.run(600_000);
        assertThat(readings).isEmpty();

        work(10);
        readings.removeFirst().run();
        assertThat(pace.links()).isPresent();
        work(59);
        assertThat(readings).isEmpty();
        work(1);
        readings.removeFirst().run();

        time.run(600_000);
        assertThat(readings).isEmpty();
    }

    @Test
    void blockedReadingGetsNoSecondOneBesideItAndItsLateResultIsDropped() {
        work(600);
        assertThat(readings).hasSize(1);

        readings.removeFirst().run();
        assertThat(pace.links()).isEmpty();
        work(10);
        readings.removeFirst().run();
        assertThat(pace.links()).isPresent();
    }
}

package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class PaceHistoryTest {
    private final PaceHistory history = new PaceHistory();

    private void train(int hours, double stepSeconds) {
        for (int part = 0; part < 12 * hours; part++) {
            history.add(300, 300 / stepSeconds);
        }
    }

    @Test
    void slowdownWithoutAnAlertBecomesThePastAfterADay() {
        train(2, 1);
        train(1, 1.25);
        assertThat(history.slowdown()).isCloseTo(0.25, within(1e-9));

        train(24, 1.25);
        assertThat(history.slowdown()).isCloseTo(0, within(1e-9));
    }

    @Test
    void slowdownWithAnAlertLastsUntilItIsAccepted() {
        train(2, 1);
        train(1, 1.25);
        assertThat(history.hold()).isTrue();
        train(48, 1.25);
        assertThat(history.slowdown()).isCloseTo(0.25, within(1e-9));
        assertThat(history.hold()).isFalse();

        history.accept();
        train(1, 1.25);
        assertThat(history.slowdown()).isCloseTo(0, within(1e-9));
    }
}

package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class SampleWindowTest {
    private final SampleWindow window = new SampleWindow(3);

    private void add(double... samples) {
        for (double sample : samples) {
            window.add(sample);
        }
    }

    @Test
    void sampleWindowReportsTheMeanAndThePopulationStandardDeviation() {
        add(2, 4);
        assertThat(window.mean()).isEqualTo(3);
        assertThat(window.deviation()).isEqualTo(1);
    }

    @Test
    void fullSampleWindowComputesItsStatisticsFromTheLatestSamplesOnly() {
        add(1e15, 7, 1, 2, 3);
        assertThat(window.mean()).isEqualTo(2);
        assertThat(window.deviation()).isCloseTo(Math.sqrt(2 / 3.0), within(1e-15));
        assertThat(window.oldest()).isEqualTo(1);
    }

    @Test
    void sampleWindowForgetsEarlierSamplesWhenCleared() {
        add(5, 6, 7, 8);
        window.clear();
        add(1, 2);
        assertThat(window.oldest()).isEqualTo(1);
        assertThat(window.mean()).isEqualTo(1.5);
    }
}

package dev.fusebox.core.cut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.time.Nanos;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LongestTimeoutTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a stalled process,                  200, 1000,   250, 2000,    0,  2000",
        "a host that refuses connections,    200, 1000,   250, 2000, 7000,  7000",
        "a fixed timeout and the suspicion,  200, 9000,   250, 2000,    0,  9250",
        "isolation after a long suspicion,   200,   10, 10000, 2000,    0, 10900",
        "isolation after five heartbeats,   3000, 1000,  3000, 2000,    0, 15000"
    })
    void resultIsTheLongestOfTheTimeouts(
            String longestOne, int interval, int timeout, int suspicion, int unresponsive, int refused, long longest) {
        assertThat(LongestTimeout.nanos(interval, timeout, suspicion, unresponsive, refused))
                .as(longestOne)
                .isEqualTo(Nanos.ofMillis(longest));
    }
}

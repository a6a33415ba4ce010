package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkStartTest {
    private final WorkStart start = new WorkStart();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            fast steps                  | 1 2 3 4 5                  | 1
            steps of two seconds        | 1 3 5 7 9                  | 1
            a set-up and a slow load    | 1 2 3 4 24 25 26 27 28     | 24
            barriers between loads      | 1 5 30 34 35 36 37 38      | 34
            slow steps after a load     | 1 2 40 41 50 51 60 61 70   | 40
            slow steps without a rhythm | 1 4 20 23 40 43 60 63      | 40
            """)
    void workIsDatedBackToItsFirstProgressOnceThatIsCertain(String name, String progressSeconds, long beganSeconds) {
        for (String second : progressSeconds.split(" ", -1)) {
            assertThat(start.workingMillis(100_000)).as(name).isZero();
            start.onProgress(1_000 * Long.parseLong(second));
        }
        assertThat(start.workingMillis(100_000)).isEqualTo(100_000 - 1_000 * beganSeconds);
    }

    @Test
    void secondStepProvesThatWorkBeganWithTheFirst() {
        start.onStep(1_000);
        assertThat(start.workingMillis(9_000)).isZero();
        start.onStep(9_000);
        assertThat(start.workingMillis(9_000)).isEqualTo(8_000);
    }
}

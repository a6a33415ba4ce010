package dev.fusebox.operator.health.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link Story} explains the words. */
class HistoryTest {
    @ParameterizedTest
    @CsvSource({
        "3, 605:disk 620:disk 590:disk",
        "2, 600:disk 720:disk",
        "1, 600:disk 721:disk",
        "2, 600:disk 480:disk",
        "1, 600:disk 479:disk",
        "2, 1:disk 6:disk",
        "1, 1:disk 7:disk",
        "1, 605:disk 605:nan",
        "1, 9:disk=1 9:disk=2",
        "3, 9:disk=1 9:disk=0 9:disk=2",
        "1, 3600:disk 3600:disk",
        "2, 3599:disk 3599:disk",
        "2, 605:disk 605 605:disk",
        "2, 605:disk lost@a1x 605:disk",
        "1, 20:nccl 3000 20:nccl",
        "0, 605 605",
        "0, lost@a1x"
    })
    void withoutStepsRunTimeAndErrorDecide(int streak, String words) {
        assertThat(new Story(words).history.streak()).isEqualTo(streak);
    }

    @ParameterizedTest
    @CsvSource({
        "2, 20:disk#7 9000:nan#7",
        "1, 605:disk#7 605:disk#8",
        "1, 9:disk 9:disk#1",
        "5, 9:nan#1000 9:nan#999 9:nan#1000 9:nan#999 9:nan#1000",
        "3, 7200:oom#900 7200:oom#700 7200:oom#800",
        "2, 600:disk#7 20:nan#6",
        "2, 600:disk#7 20:mount",
        "1, 600:disk#7 900:mount",
        "0, 9:disk#7 9#8",
        "1, 9:disk#7 9#7"
    })
    void furtherMeansBeyondTheHighestStep(int streak, String words) {
        assertThat(new Story(words).history.streak()).isEqualTo(streak);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 600:oom#5000 900:oom#100^",
        "1, 600:oom#5000 600:oom#100^ 600:oom#200",
        "3, 600:oom#100^ 600:oom#101^ 600:oom#102^",
        "1, 600:oom#5000 3600:disk#100 60:disk#101"
    })
    void stepsMayBeginAnewWithAStage(int streak, String words) {
        assertThat(new Story(words).history.streak()).isEqualTo(streak);
    }

    @Test
    void countsOutliveTheEntriesThatAreDropped() {
        History history = new Story("9:nan#9 " + "9:nan#8 ".repeat(39)).history;

        assertThat(history.entries()).hasSize(History.MAX_ENTRIES);
        assertThat(history.streak()).isEqualTo(40);
        assertThat(history.highestStep()).contains(9L);
        assertThat(history.of(24)).isEmpty();
    }

    @Test
    void lateReportRevisesAnAttemptAndKeepsItsPlaceAndStep() {
        Attempt revised = new Story("9:a 9:a").last();
        History history = new Story("9:a 9:b>NEW_POD lost@a1x lost@b1y lost@a1x")
                .history
                .with(revised)
                .with(revised, Step.RESTART);

        assertThat(history.entries())
                .extracting(entry -> entry.next().orElseThrow())
                .containsExactly(Step.RESTART, Step.NEW_POD, Step.RESTART, Step.RESTART);
        assertThat(history.streak()).isEqualTo(2);
    }
}

package dev.fusebox.core.hang;

import static dev.fusebox.core.hang.TestingJob.HUNG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a job with a limit of 10 s is told when that limit restarts nothing. */
class HindranceFinderTest {
    private final TestingJob job = new TestingJob();

    HindranceFinderTest() {
        job.settings = new HangSettings(2, 0, 0, 10, LearntLimit.NONE);
        job.lifelessMembers = List.of(0, 1);
    }

    private String text() {
        return job.progress.clock().hindrance().text();
    }

    @ParameterizedTest
    @CsvSource({"0, 4, PYTHONPATH=$PYTHONPATH:", "1, 4, only 2 of 4 ranks", "2, 2, do not add up"})
    void incompleteJobIsToldAfterOneLimitUntilAllRanksReport(int members, int worldSize, String because) {
        job.postingMembers = members;
        job.worldSize = worldSize;
        job.train(10);
        assertThat(text()).isEmpty();
        job.train(1);
        assertThat(text()).startsWith("Hangs will not be restarted, because").contains(because);

        job.postingMembers = 2;
        job.worldSize = 4;
        job.train(1);
        assertThat(text()).isEmpty();
    }

    @Test
    void cudaGraphIsToldAtOnceButOnlyToAJobWithALimit() {
        job.sight = Sight.CUDA_GRAPH;
        job.train(1);
        assertThat(text()).contains("a CUDA graph hides");

        job.settings = HangSettings.DEFAULTS;
        job.train(1);
        assertThat(text()).isEmpty();
    }

    @Test
    void pauseBeyondTheLimitNamesTheMemberAndItsSignOfLife() {
        job.train(10);
        job.lifelessMembers = List.of(0);
        job.sign = LifeSign.PROCESSOR;
        job.pause(9, HUNG);
        assertThat(text()).isEmpty();
        job.pause(1, HUNG);
        assertThat(text()).contains("limit of 10 s", "trainer-1 seems alive: a process computes");
        job.train(1);
        assertThat(text()).isEmpty();
    }

    @Test
    void signOfLifeAtTheBeginningOfAPauseIsNotWorthAWord() {
        job.train(10);
        job.pause(3, HUNG);
        job.lastLifeMillis = job.nowMillis;
        job.pause(9, HUNG);

        assertThat(text()).isEmpty();
    }
}

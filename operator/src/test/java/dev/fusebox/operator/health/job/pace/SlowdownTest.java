package dev.fusebox.operator.health.job.pace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlowdownTest {
    private final PacedJob job = new PacedJob();

    private void becomeSlower() {
        job.work(90);
        job.exchanges += 0.25;
        job.work(40);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobIsSlowerAfterHalfAnHourAtAPaceThatIsOverFivePercentSlower(boolean reportsSteps) {
        job.reportsSteps = reportsSteps;
        job.work(90);
        job.exchanges += 0.06;
        job.work(25);
        assertThat(job.hasBeenSlower()).isFalse();

        job.work(12);
        assertThat(job.pace().ratio().orElseThrow()).isCloseTo(1.06, within(0.005));
        assertThat(job.pace().measure().unit()).isEqualTo(reportsSteps ? Pace.Unit.STEP : Pace.Unit.COLLECTIVE);
        assertThat(job.pace().usualSeconds().orElseThrow()).isCloseTo(reportsSteps ? 2 : 1, within(0.01));
        assertThat(Duration.between(job.pace().slowdown().orElseThrow().since(), job.wall())
                        .toMinutes())
                .isBetween(30L, 38L);
        assertThat(job.suspects()).isEmpty();
    }

    @Test
    void jobThatIsFourPercentSlowerIsNotSlower() {
        job.work(90);
        job.exchanges += 0.04;
        job.work(300);

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void slowdownLastsAndCountsItsLossUntilThePaceReturns() {
        becomeSlower();
        job.work(600 - 40);
        assertThat(job.pace().slowdown().orElseThrow().lostSeconds()).isCloseTo(2 * 3_600, within(500.0));

        job.exchanges -= 0.25;
        job.work(16);
        assertThat(job.pace().slowdown()).isEmpty();
        assertThat(job.pace().lostSeconds()).isCloseTo(2 * 3_600, within(120.0));

        job.work(60);
        assertThat(job.pace().usualSeconds().orElseThrow()).isCloseTo(1, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longSavesAndStartsAreNoSlowdown(boolean reportsSteps) {
        job.reportsSteps = reportsSteps;
        job.work(90);
        job.pause(120);
        job.work(12);
        for (int start = 0; start < 10; start++) {
            job.restart(40);
            job.work(7);
        }

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void evaluationOfHoursWithFewerCollectivesIsNoSlowdownAlsoUnderANewLeader() {
        job.work(90);
        job.trains = false;
        Arrays.fill(job.computes, 5);
        job.work(120);
        job.changeLeader();
        job.work(120);

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void quickCollectivesOfALongSetUpAreNotTheUsualPace() {
        job.trains = false;
        Arrays.fill(job.computes, 0.1);
        job.work(60);
        job.trains = true;
        Arrays.fill(job.computes, 0.8);
        job.work(120);

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void jobWithoutBackwardPassesHasAPaceToo() {
        job.trains = false;
        becomeSlower();

        assertThat(job.pace().slowdown()).isPresent();
    }

    @Test
    void usualPaceOutlastsARestartAndALeader() {
        job.work(90);
        job.changeLeader();
        job.restart(15);
        job.exchanges += 0.25;
        job.work(35);

        assertThat(job.pace().ratio().orElseThrow()).isCloseTo(1.25, within(0.01));
    }

    @Test
    void slowdownGoesOnUnderANewLeader() {
        becomeSlower();
        Pace.Slowdown before = job.pace().slowdown().orElseThrow();
        job.changeLeader();
        job.work(120);

        Pace.Slowdown after = job.pace().slowdown().orElseThrow();
        assertThat(after.since()).isEqualTo(before.since());
        assertThat(after.lostSeconds()).isCloseTo(before.lostSeconds() + 1_440, within(250.0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resumeMakesThePresentPaceTheUsualOne(boolean underNewLeader) {
        job.spec.resumed("earlier");
        becomeSlower();
        if (underNewLeader) {
            job.changeLeader();
        }
        assertThat(job.pace().slowdown()).isPresent();

        job.spec.resumed("now");
        job.work(120);
        assertThat(job.pace().slowdown()).isEmpty();
        assertThat(job.pace().usualSeconds().orElseThrow()).isCloseTo(1.25, within(0.01));
    }

    @Test
    void jobWithFewerMembersHasANewUsualPace() {
        job.work(90);
        job.remove(3);
        job.restart(1);
        job.exchanges += 0.25;
        job.work(120);

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void anotherJobOfTheSameNameHasANewUsualPace() {
        job.work(90);
        job.submitAgain();
        job.exchanges += 0.25;
        job.work(120);

        assertThat(job.hasBeenSlower()).isFalse();
    }

    @Test
    void serverHasNoPace() {
        job.spec.groupReadiness();
        job.evaluate();
        becomeSlower();

        assertThat(job.pace()).isEqualTo(Pace.UNKNOWN);
    }

    @Test
    void steadyJobCausesNoFurtherWriteAndANoisyOneAtMostOneInAQuarterOfAnHour() {
        job.work(90);
        int writes = job.written.size();
        job.work(600);
        assertThat(job.written).hasSize(writes);

        SplittableRandom random = new SplittableRandom(2);
        for (int block = 0; block < 120; block++) {
            job.exchanges = random.nextDouble(0.1, 0.3);
            job.work(5);
        }
        assertThat(job.written).hasSizeBetween(writes + 1, writes + 40);
    }
}

package dev.fusebox.operator.health.job.pace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.fusebox.operator.facts.TestingPod;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuspectsTest {
    private final PacedJob job = new PacedJob();

    @BeforeEach
    void learnTheUsualPace() {
        job.computes[3] = 1.3;
        job.work(90);
    }

    private void degrade(String node) {
        job.widths.put(node, 8);
        job.exchanges += 0.5;
        job.work(42);
    }

    private List<Optional<Double>> gains() {
        return job.departures.candidates().stream()
                .map(Departures.Candidate::gainSeconds)
                .toList();
    }

    @Test
    void linkThatDegradesWhenThePaceFallsIsTheCauseAndItsLossIsSetAgainstARestart() {
        degrade("n2");

        assertThat(job.pace().suspects())
                .containsExactly(new Suspect(
                        "p2",
                        "n2",
                        Suspect.Kind.DEGRADED_LINK,
                        "The PCIe link of device 0000:2a:00.0 has width x8, where most pods have x16.",
                        Optional.of(true)));
        assertThat(gains().getFirst().orElseThrow()).isCloseTo(600.0 - 120 - 300, within(100.0));
    }

    @Test
    void restartCountsAsAQuarterOfAnHourUntilOneWasMeasuredAndAtMostAnHour() {
        degrade("n2");
        double lost = gains().getFirst().orElseThrow() + 120;

        job.lastRestartSeconds = OptionalLong.empty();
        job.evaluate();
        assertThat(gains().getFirst().orElseThrow()).isCloseTo(lost - 900, within(0.1));

        job.lastRestartSeconds = OptionalLong.of(50_000);
        job.evaluate();
        assertThat(gains().getFirst().orElseThrow()).isCloseTo(lost - 3_600, within(0.1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void linkWithWhichTheJobHasKeptItsPaceIsNotTheCauseOfALaterSlowdown(boolean underNewLeader) {
        job.widths.put("n2", 8);
        job.work(45);
        if (underNewLeader) {
            job.changeLeader();
        }
        job.exchanges += 0.5;
        job.work(300);

        assertThat(job.pace().slowdown()).isPresent();
        assertThat(job.pace().suspects()).singleElement().matches(Suspect::isHarmless);
        assertThat(gains()).containsExactly(Optional.empty());

        job.move(2, "n4", 8);
        assertThat(job.recordedSlow).isEmpty();
    }

    @Test
    void linkThatDegradesDuringASlowdownIsTheCauseOnlyIfThePaceFallsFurther() {
        job.exchanges += 0.5;
        job.work(20);
        job.widths.put("n1", 8);
        job.work(60);
        assertThat(gains()).containsExactly(Optional.empty());

        job.widths.remove("n1");
        degrade("n2");
        assertThat(job.pace().suspects()).singleElement().matches(Suspect::isProved);
    }

    @Test
    void harmlessLinkThatDegradesFurtherIsJudgedAgain() {
        job.widths.put("n2", 12);
        job.work(60);
        degrade("n2");

        assertThat(job.pace().suspects()).singleElement().matches(Suspect::isProved);
    }

    @Test
    void newLeaderJudgesALinkThatHasJustDegraded() {
        job.widths.put("n2", 8);
        job.exchanges += 0.5;
        job.work(15);
        job.changeLeader();
        job.work(35);

        assertThat(job.pace().suspects()).singleElement().matches(Suspect::isProved);
    }

    @Test
    void linkThatIsNarrowInOneReadingIsNoSuspect() {
        job.widths.put("n2", 8);
        job.work(5);
        job.widths.remove("n2");
        job.work(30);

        assertThat(job.written).allMatch(pace -> pace.suspects().isEmpty());
    }

    @Test
    void linkIsNoLongerTheCauseWhenThePaceReturnsOrIsAccepted() {
        degrade("n2");
        job.exchanges -= 0.5;
        job.work(25);
        assertThat(gains()).containsExactly(Optional.empty());

        job.widths.remove("n2");
        degrade("n1");
        job.spec.resumed("now");
        job.evaluate();
        job.move(1, "n4", 8);
        assertThat(job.recordedSlow).isEmpty();
    }

    @Test
    void nodeIsRecordedWhenItsPodLeavesAndAvoidedUntilTheSuccessorHasANode() {
        degrade("n2");
        assertThat(job.recordedSlow).isEmpty();

        job.remove(2);
        assertThat(job.recordedSlow).containsExactly("n2");
        assertThat(job.departures.left()).containsExactly("n2");
        assertThat(job.suspects()).isEmpty();
    }

    @Test
    void jobRegainsItsPaceOnAnotherNodeWhichIsNotSuspected() {
        degrade("n2");
        job.move(2, "n4", 8);
        job.exchanges -= 0.5;
        int writes = job.written.size();
        job.work(21);

        assertThat(job.departures.left()).isEmpty();
        assertThat(job.pace().slowdown()).isEmpty();
        assertThat(job.written.stream().skip(writes))
                .allMatch(pace -> pace.suspects().isEmpty());
        assertThat(job.foundSound).contains("n4");
    }

    @Test
    void podThatLandsOnItsNodeAgainStaysAlsoUnderANewLeader() {
        degrade("n2");
        job.move(2, "n2", 8);
        job.changeLeader();
        job.work(600);

        assertThat(job.suspects()).containsExactly("p2 DEGRADED_LINK");
        assertThat(gains()).isEmpty();
    }

    @Test
    void podThatComesToALeftNodeMuchLaterStaysUntilThatNodeHasBeenRepaired() {
        job.widths.put("n2", 8);
        job.work(15);
        job.move(2, "n4", 8);
        job.work(120);
        job.move(0, "n2", 8);
        degrade("n2");
        assertThat(gains()).isEmpty();

        job.widths.remove("n2");
        job.work(20);
        degrade("n2");
        assertThat(gains()).singleElement().matches(Optional::isPresent);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void podThatSharesItsNodeIsOnlyNamed(int gpus) {
        job.move(2, "n2", gpus);
        if (gpus == 0) {
            job.create("neighbour", "n2", 0);
        }
        degrade("n2");
        assertThat(job.suspects()).containsExactly("p2 DEGRADED_LINK");
        assertThat(gains()).isEmpty();

        job.remove(2);
        assertThat(job.recordedSlow).isEmpty();
    }

    @Test
    void podWithoutDevicesIsNoNeighbourOfOneThatHasThemAll() {
        job.create("cache", "n2", 0);
        job.create("web", "n4", 0);
        degrade("n2");

        assertThat(gains()).hasSize(1);
    }

    @Test
    void podOfTheSystemIsNoNeighbourOfOneWithoutDevices() {
        job.move(2, "n2", 0);
        List.of("n2", "n4")
                .forEach(node -> job.cluster.pod(
                        new TestingPod("proxy-" + node).on(node).injected(false).fact()));
        degrade("n2");

        assertThat(gains()).hasSize(1);
    }

    @Test
    void podStaysUntilThereIsASpare() {
        String other = job.create("other", "n4", 8).uid();
        degrade("n2");
        assertThat(gains()).isEmpty();

        job.cluster.podGone(other);
        job.evaluate();
        assertThat(gains()).hasSize(1);
    }

    @Test
    void listedConditionIsASuspectOnlyWhileTheJobIsSlower() {
        job.setConditions("n1", Set.of(PacedJob.CONDITION));
        job.setConditions("n2", Set.of("Unlisted=True"));
        job.work(60);
        assertThat(job.suspects()).isEmpty();

        job.exchanges += 0.5;
        job.work(40);
        assertThat(job.suspects()).containsExactly("p1 NODE_CONDITION");
        assertThat(gains()).singleElement().matches(Optional::isPresent);
    }

    @Test
    void conditionOfAllNodesIsNoSuspect() {
        IntStream.range(0, 4).forEach(node -> job.setConditions("n" + node, Set.of(PacedJob.CONDITION)));
        job.exchanges += 0.5;
        job.work(40);

        assertThat(job.suspects()).isEmpty();
    }

    @Test
    void rankWithMoreWorkThanItUsedToHaveIsNamedButStays() {
        job.computes[1] = 1.6;
        job.work(40);

        assertThat(job.pace().suspects())
                .extracting(Suspect::evidence)
                .containsExactly("Rank 1 spends more time outside collectives than it used to.");
        assertThat(gains()).isEmpty();
    }

    @Test
    void rankThatWasAlwaysLateIsNotNamedWhenAllHaveMoreWork() {
        IntStream.range(0, 4).forEach(rank -> job.computes[rank] *= 1.2);
        job.work(3_000);

        assertThat(job.pace().slowdown()).isPresent();
        assertThat(job.written).allMatch(pace -> pace.suspects().isEmpty());
    }

    @Test
    void onlyNodeThatJoinedWhenThePaceFellIsNamedButKeepsItsPod() {
        job.move(1, "n4", 8);
        job.exchanges += 0.5;
        job.work(120);

        assertThat(job.suspects()).containsExactly("p1 NEW_NODE");
        assertThat(gains()).isEmpty();
    }

    @Test
    void nodeThatJoinedLongBeforeThePaceFellIsNotNamed() {
        job.move(1, "n4", 8);
        job.work(20);
        job.exchanges += 0.5;
        job.work(120);

        assertThat(job.suspects()).isEmpty();
    }
}

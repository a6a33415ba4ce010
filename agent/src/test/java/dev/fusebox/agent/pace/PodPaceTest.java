package dev.fusebox.agent.pace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.core.hang.RankProcess;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.Links;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.proto.v1.WorkCount;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodPaceTest {
    private final TestingEnvironment environment = new TestingEnvironment(input -> {});
    private final ApplicationHealth application = new ApplicationHealth(environment);
    private final PodPace pace = application.pace();

    /** Each process reports each step, one second after the step before. */
    private void steps(List<String> processes, long... numbers) {
        for (long number : numbers) {
            environment.run(1_000);
            processes.forEach(process -> application.progressed(process, number));
        }
    }

    private void ranks(int count, Optional<RankSample.Work> work) {
        RankProcess.Operation none = RankProcess.Operation.NONE;
        List<RankSample.Entry> entries = IntStream.range(0, count)
                .mapToObj(rank -> new RankProcess(rank, 1, RankProcess.State.MOVING, 0, "", none, none))
                .map(process -> new RankSample.Entry(process, Map.of(), 0, work))
                .toList();
        application.ranksReported(nanos -> new RankSample(nanos, count, 0, entries));
    }

    private PaceReport report() {
        return pace.takeReport(environment.nowNanos()).orElseThrow();
    }

    private static WorkCount count(long total, long atMillis) {
        return WorkCount.newBuilder()
                .setTotal(total)
                .setAtMilliseconds(atMillis)
                .build();
    }

    @Test
    void podWithoutStepsAndCountersHasNoReport() {
        application.progressed();
        ranks(2, Optional.empty());

        assertThat(pace.takeReport(0)).isEmpty();
    }

    @Test
    void stepThatSeveralProcessesReportCountsOnceAndKeepsTheTimeOfItsRise() {
        steps(List.of("a", "b", "c"), 500, 501, 511, 511);

        assertThat(report().getSteps()).isEqualTo(count(11, 3_000));
    }

    @Test
    void stepThatBeginsAnewGoesOnRaisingTheTotal() {
        steps(List.of("a", "b"), 97, 98, 99, 0, 1, 2);

        assertThat(report().getSteps()).isEqualTo(count(4, 6_000));
    }

    @Test
    void restartForgetsTheRanksAndCountsNoStepsUpToTheCheckpoint() {
        steps(List.of("a"), 1, 2);
        ranks(1, Optional.of(new RankSample.Work(5, 0, 0, 0, 0)));
        application.restarted(new Caller("run", true));
        steps(List.of("b"), 900, 901);

        assertThat(report())
                .isEqualTo(PaceReport.newBuilder().setSteps(count(2, 4_000)).build());
    }

    @Test
    void collectivesHaveTheTimeOfTheirLastRiseWhileSamplesGoOn() {
        environment.run(5_000);
        ranks(1, Optional.of(new RankSample.Work(40, 300, 10, 6, 2)));
        environment.run(1_000);
        ranks(1, Optional.of(new RankSample.Work(40, 1_250, 13, 9, 2)));

        assertThat(report().getRanksList())
                .containsExactly(RankWork.newBuilder()
                        .setCollectives(count(40, 4_700))
                        .setSamples(13)
                        .setSamplesOutside(9)
                        .setSamplesInBackward(2)
                        .build());
    }

    @Test
    void linksAreReportedOnceAndOnlyWhileTheJobWorksAndTheyAreFresh() {
        steps(List.of("a"), 1, 2);
        pace.onLinks(Links.getDefaultInstance(), environment.nowNanos());
        environment.run(11_000);
        assertThat(report().hasLinks()).isFalse();
        steps(List.of("a"), 3);
        assertThat(report().hasLinks()).isTrue();
        assertThat(report().hasLinks()).isFalse();

        pace.onLinks(Links.getDefaultInstance(), environment.nowNanos());
        environment.run(60_000);
        steps(List.of("a"), 4);
        assertThat(report().hasLinks()).isFalse();
    }

    @Test
    void largestReportTakesLessThanAFifthOfAMessage() {
        long large = 1L << 40;
        ranks(RankSample.MAX_PROCESSES, Optional.of(new RankSample.Work(large, 1, large, large, large)));
        Link link = Link.newBuilder()
                .setKind(Link.Kind.PORT_RATE)
                .setModel("15b3:1021")
                .setName("n".repeat(64))
                .setValue(800_000)
                .build();
        pace.onLinks(
                Links.newBuilder().addAllLinks(Collections.nCopies(64, link)).build(), 0);

        PaceReport report = report();
        assertThat(report.hasLinks()).isTrue();
        assertThat(report.getSerializedSize()).isLessThan(64 * 1024 / 5);
    }
}

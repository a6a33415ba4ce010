package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.fusebox.proto.v1.Link;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.world.cluster.Slowness.Cause;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceReportsTest {
    private static final int SECONDS = 7_200;

    /** A step has 20 collectives, and each rank spends half of its usual second outside them. */
    @ParameterizedTest
    @CsvSource({"PCIE_WIDTH, 0.25, false", "PORT_RATE, 0.25, false", "HEAT, 0.25, true", "CPU, 0.75, true"})
    void nodeThatDoublesEachStepShowsOnlyWhatNcclAndSysfsWould(Cause cause, double outside, boolean equalLinks) {
        try (World world = new World(1, 2, UnattendedJob.GRANTS)) {
            Program program = new Program(world, 2);
            UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.JOB_SET, 2));
            job.run(program);
            PaceReports reports = new PaceReports(world, job.job, new PaceMeter(world, program, Habits.even(2), 1), 1);
            // The test asks for the reports instead of the agents.
            job.job.pace = Optional.empty();
            world.nodes.getFirst().slowDown(new Slowness(cause, 1));
            assertThat(world.runUntil(program::isSteady, 120)).isTrue();

            new IdleTime(world, program::rests).runUntil(() -> false, SECONDS, program::skip);

            List<PaceReport> sent = world.nodes.stream()
                    .map(node -> node.pods().getFirst())
                    .map(pod -> reports.of(pod, pod.agent().orElseThrow()).orElseThrow())
                    .toList();
            RankWork slow = sent.getFirst().getRanks(0);
            RankWork sound = sent.getLast().getRanks(0);
            assertThat(sound.getCollectives().getTotal()).isCloseTo(10L * SECONDS, within(50L));
            assertThat((double) slow.getSamplesOutside() / slow.getSamples()).isCloseTo(outside, within(0.02));
            assertThat((double) sound.getSamplesOutside() / sound.getSamples()).isCloseTo(0.25, within(0.02));
            List<Link> links = sent.getLast().getLinks().getLinksList();
            assertThat(links).isNotEmpty();
            assertThat(links.equals(sent.getFirst().getLinks().getLinksList())).isEqualTo(equalLinks);
        }
    }
}

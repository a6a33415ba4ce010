package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Situations from public reports and from reviews, each beside its twin. Ranks fail with their peers, and report no steps. */
class KnownStoriesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # story                       | manifest          | pods | spare | autoscaler | placement | budget | faults
            two crashes, local volumes    | LEADER_WORKER_SET | 2 | 1 | 0   | PINNED    | false | UNRELATED_CRASHES
            two crashes, a full pool      | SAMPLE_JOB        | 2 | 0 | 0   | FIRST_FIT | false | UNRELATED_CRASHES
            a dead mount, a full pool     | SAMPLE_JOB_SET    | 2 | 0 | 0   | FIRST_FIT | false | DEAD_MOUNT
            the pool has no room          | SAMPLE_JOB_SET    | 2 | 2 | 0   | ONE_POOL  | false | PREEMPTED
            a budget demands all pods     | SAMPLE_JOB_SET    | 2 | 1 | 0   | FIRST_FIT | true  | POD_CUT_OFF
            a budget, and a lost node     | SAMPLE_JOB_SET    | 2 | 1 | 0   | FIRST_FIT | true  | NODE_LOST
            a quarantined node            | SAMPLE_JOB_SET    | 2 | 1 | 0   | FIRST_FIT | false | NODE_QUARANTINED
            a new node in twelve minutes  | PYTORCH_JOB       | 3 | 0 | 720 | FIRST_FIT | false | BAD_NODE
            two of three pods are cut off | SAMPLE_JOB        | 3 | 2 | 0   | FIRST_FIT | false | TWO_PODS_CUT_OFF
            no operator, then a crash     | SAMPLE_JOB        | 3 | 2 | 0   | FIRST_FIT | false | OPERATOR_LOST CRASH
            no operator, then an eviction | SAMPLE_JOB        | 3 | 2 | 0   | FIRST_FIT | false | OPERATOR_LOST EVICTED
            a broken pod network          | SAMPLE_JOB        | 3 | 2 | 0   | FIRST_FIT | false | NODE_WITHOUT_POD_NETWORK
            four pods split evenly        | SAMPLE_JOB        | 4 | 2 | 0   | FIRST_FIT | false | EVEN_SPLIT
            halves that restart in place  | STATEFUL_SET      | 4 | 2 | 0   | FIRST_FIT | false | EVEN_SPLIT
            a stall behind a budget       | JOB_ON_FAILURE    | 2 | 1 | 0   | FIRST_FIT | true  | AGENT_STOPPED
            an agent stalls               | JOB_WITHOUT_RETRY | 3 | 2 | 0   | FIRST_FIT | false | AGENT_STOPPED
            a storage outage              | SAMPLE_JOB        | 3 | 0 | 0   | FIRST_FIT | false | STORAGE_OUTAGE
            an outage of one rank         | DEFAULT_JOB       | 3 | 2 | 0   | FIRST_FIT | false | OUTAGE_OF_ONE_RANK
            a node without the operator   | SAMPLE_JOB        | 3 | 2 | 0   | FIRST_FIT | false | NODE_WITHOUT_OPERATOR CRASH
            a silent checkpoint           | SAMPLE_JOB        | 3 | 0 | 0   | FIRST_FIT | false | SILENT_PAUSE
            a pruned group                | SAMPLE_JOB        | 3 | 0 | 0   | FIRST_FIT | false | GROUP_DELETED
            a policy closes the ports     | SAMPLE_JOB        | 3 | 0 | 0   | FIRST_FIT | false | ALL_AGENT_PORTS_BLOCKED
            """)
    void jobCompletesAndIsNoWorseOffThanItsTwin(
            String story,
            Manifest manifest,
            int pods,
            int spare,
            int autoscaler,
            Plot.Placement placement,
            boolean budget,
            String faults) {
        String[] names = faults.split(" ", -1);
        List<Plot.Event> events = IntStream.range(0, names.length)
                .mapToObj(i -> new Plot.Event(TwinFault.valueOf(names[i]), i, 30 * i, 130))
                .toList();
        Plot plot = new Plot(
                1,
                manifest,
                pods,
                new Plot.Cluster(spare, autoscaler, placement, budget, 0, false),
                new Plot.Code(20, 30, 1, false, true),
                events);
        StringBuilder timelines = new StringBuilder(story + ": ");

        Comparison result = Comparison.run(plot, "unattended", timelines::append);

        assertThat(result.verdict()).as(timelines::toString).isIn(Comparison.Verdict.BETTER, Comparison.Verdict.ALIKE);
        assertThat(result.violations()).as(timelines::toString).isEmpty();
    }

    @ParameterizedTest(name = "{0} under {1}")
    @CsvSource(delimiter = '|', textBlock = """
            JOB_WITHOUT_RETRY                 | CRASH                    | NEITHER_COMPLETES
            JOB_WITHOUT_RETRY                 | SILENT_PAUSE             | ALIKE
            JOB_WITHOUT_RETRY                 | ALL_AGENTS_KILLED_THRICE | ALIKE
            JOB_SET_WITHOUT_RESTART           | AGENT_STOPPED            | ALIKE
            JOB_THAT_RETRIES_ONLY_DISRUPTIONS | EVICTED                  | NEITHER_COMPLETES
            """)
    void jobWithoutRetriesFaresAsItsTwin(Manifest manifest, TwinFault fault, Comparison.Verdict verdict) {
        Plot plot = new Plot(
                1,
                manifest,
                2,
                new Plot.Cluster(1, 0, Plot.Placement.FIRST_FIT, false, 0, false),
                new Plot.Code(20, 30, 1, false, false),
                List.of(new Plot.Event(fault, 0, 0, 200)));
        StringBuilder timelines = new StringBuilder();

        Comparison result = Comparison.run(plot, "unattended", timelines::append);

        assertThat(result.verdict()).as(timelines::toString).isEqualTo(verdict);
        assertThat(result.lostSeconds() - result.twinsLostSeconds())
                .as(timelines::toString)
                .isLessThan(15);
        assertThat(result.actions()).as(timelines::toString).isEmpty();
        assertThat(result.violations()).as(timelines::toString).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the halves of an even split take turns         | 200528 | BETTER
            only a new pod reaches the operator            | 310003 | BETTER
            a job with few retries lacks room for good     | 310637 | NEITHER_COMPLETES
            """)
    void jobIsNotLeftWaiting(String story, int seed, Comparison.Verdict verdict) {
        Plot plot = Plot.draw(seed);
        StringBuilder timelines = new StringBuilder(story + ": ");

        Comparison result = Comparison.run(plot, "unattended", timelines::append);

        assertThat(result.verdict()).as(timelines::toString).isEqualTo(verdict);
        assertThat(result.violations()).as(timelines::toString).isEmpty();
    }
}

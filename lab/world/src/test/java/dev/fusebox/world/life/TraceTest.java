package dev.fusebox.world.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.life.Fault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TraceTest {
    private static final Settings ALL_SERVERS = Settings.parse("servers=388 spares=12 days=10");

    @TempDir
    Path folder;

    private List<Fault> read(String json) throws IOException {
        Path file = Files.writeString(folder.resolve("trace.json"), json.replace('\'', '"'));
        return TraceFile.read(file, ALL_SERVERS, new SplittableRandom(1));
    }

    private static String event(String node, double day, String type, String part, String description) {
        return "{'node_id':'" + node + "','event_time':" + day + ",'event_type':'fault_" + type
                + "','fault_type':{'Class':'" + part + "','Desc':'" + description + "'}}";
    }

    @Test
    void faultLastsUntilItsOwnEndOrThatOfTheLife() throws IOException {
        List<String> events = List.of(
                event("a", 1, "start", "GPU", "GPU Lost"),
                event("a", 2, "start", "Fan", "Redundancy Lost"),
                event("a", 3, "end", "GPU", "GPU Lost"),
                event("b", 11, "start", "NIC", "NIC Lost"));

        assertThat(read(events.toString()))
                .extracting(Fault::kind, fault -> fault.start() / Settings.DAY, fault -> fault.end() / Settings.DAY)
                .containsExactly(tuple(Kind.GPU_LOST, 1, 3), tuple(Kind.DRAIN, 2, 10));
    }

    @Test
    void faultsOfAnUnknownClassAreCountedByClass() throws IOException {
        read(List.of(
                        event("a", 1, "start", "gpu", "GPU Lost"),
                        event("a", 2, "end", "gpu", "GPU Lost"),
                        event("b", 3, "start", "GPU ", "GPU Lost"),
                        event("c", 4, "start", "gpu", "GPU Lost"),
                        event("d", 5, "start", "Fan", "Redundancy Lost"))
                .toString());

        assertThat(TraceFile.unknownClasses(folder.resolve("trace.json")))
                .hasValueSatisfying(line -> assertThat(line).endsWith("3 in all, {\"GPU \"=1, \"gpu\"=2}"));
    }

    @Test
    void pathOfATraceMayHaveSpaces() {
        assertThat(Settings.parse(List.of("trace=my traces/a.json")).trace()).contains(Path.of("my traces/a.json"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [                 | is not JSON
            {}                | must be a list of events
            [{'node_id':'a'}] | must be a list of events
            """)
    void wrongFileIsRefused(String json, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> read(json)).withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            days             | 'days' is not of the form NAME=VALUE
            day=3            | a life has no setting day
            servers=3 pods=4 | pods must be a number from 2 to 3, but is '4'
            rivals=jobset    | rivals must list fusebox, without or checker, but has 'jobset'
            steps=1          | steps must be no or yes, but is '1'
            """, quoteCharacter = '"')
    void wrongSettingIsRefused(String words, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Settings.parse(words))
                .withMessage(message);
    }

    @Test
    void drawnYearsHaveThePublishedRateAndRepairTimes() {
        List<Fault> faults = DrawnTrace.ofServers(Settings.parse("servers=388 days=3490"), new SplittableRandom(1));
        int[] hours = faults.stream()
                .mapToInt(fault -> (fault.end() - fault.start()) / 3_600)
                .sorted()
                .toArray();

        assertThat(faults.size() / 10).isBetween(555, 615);
        assertThat(hours[hours.length / 2]).isBetween(17, 23);
    }

    @Test
    void drawnSlowNodesCostFromNothingToTwiceAStepAndAQuarterInTheMiddle() {
        double[] sizes = DrawnTrace.all(Settings.parse("servers=988 days=3490")).stream()
                .flatMap(fault -> fault.slowness().stream())
                .mapToDouble(Slowness::size)
                .sorted()
                .toArray();

        assertThat(sizes[sizes.length / 10]).isZero();
        assertThat(sizes[sizes.length / 2]).isBetween(0.2, 0.3);
        assertThat(sizes[sizes.length - 1]).isBetween(1.9, 2.0);
    }

    /** A fifth of the time is lost on the slow node. The next checkpoint is 1800 steps away, and a start takes 60 s. */
    @ParameterizedTest
    @CsvSource({"1, 80000, 510", "1, 2000, 200", "0, 80000, 15800"})
    void idealLeavesASlowNodeAfterACheckpointUnlessStayingCostsLess(int spares, int repairedAt, double lost) {
        Optional<Slowness> slowness = Optional.of(new Slowness(Slowness.Cause.HEAT, 0.25));
        List<Fault> faults = List.of(new Fault(Kind.SLOW_NODE, 0, 1_000, repairedAt, false, slowness));
        Ideal ideal = new Ideal(Settings.parse("servers=2 days=1 spares=" + spares), faults);

        assertThat(ideal.account.lostToSlowNodes()).isCloseTo(lost, within(0.01));
    }

    @Test
    void idealLosesOneStartForAFaultAndWaitsOnlyWithoutASpare() {
        List<Fault> faults = List.of(
                new Fault(Kind.GPU_HANGS, 0, 1_000, 5_000, false),
                new Fault(Kind.CRASH, 0, 2_000, 2_000, false),
                new Fault(Kind.LOST_NODE, 1, 3_000, 9_000, false));
        Ideal ideal = new Ideal(Settings.parse("servers=2 spares=1 days=1 checkpoint=30"), faults);

        assertThat(ideal.account.losses)
                .extracting(Account.Loss::seconds, Account.Loss::unsavedSeconds)
                .containsExactly(tuple(60.0, 15.0), tuple(2_060.0, 15.0));
        assertThat(ideal.workedSeconds(0, 2_000, 6_000)).isEqualTo(4_000 - 2_060);
    }
}

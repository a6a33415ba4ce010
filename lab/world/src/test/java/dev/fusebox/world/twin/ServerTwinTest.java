package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.KnownFault;
import dev.fusebox.world.cluster.ServerSpec;
import dev.fusebox.world.twin.ServerComparison.Losses;
import dev.fusebox.world.twin.ServerPlot.Event;
import dev.fusebox.world.twin.ServerPlot.Reach;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares servers with their twins. {@code -Dfusebox.world.servers=FIRST-LAST} chooses other seeds, which must keep
 * the promised bound. A single seed is printed with its timelines.
 */
class ServerTwinTest {
    /** CI runs one seed for each first fault, and all that are marked here. */
    private static final Map<Integer, KnownFault> MARKS =
            Map.of(3, KnownFault.SERVER_WAITS_FOR_OPERATOR, 6, KnownFault.BLOCKED_PORT_RESTARTS_SERVER);

    private static final int FIRST_FAULTS = 8;
    private static final int LOAD_SECONDS = 20;

    @Test
    void noServerFaresWorseThanWithoutFusebox() {
        int[] seeds = Optional.ofNullable(System.getProperty("fusebox.world.servers"))
                .map(chosen -> chosen.split("-", -1))
                .map(ends -> IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .orElseGet(() -> IntStream.concat(
                        IntStream.range(0, FIRST_FAULTS),
                        MARKS.keySet().stream().mapToInt(Integer::intValue)))
                .distinct()
                .sorted()
                .toArray();
        Consumer<String> timelines = seeds.length == 1 ? System.out::println : timeline -> {};
        List<ServerComparison> all = IntStream.of(seeds)
                .parallel()
                .mapToObj(seed -> ServerComparison.run(ServerPlot.draw(seed), timelines))
                .toList();

        print(all);
        if (System.getProperty("fusebox.world.servers") == null) {
            new ExpectedFailures<>(MARKS).judge(all, one -> one.plot().seed(), ServerComparison::passes);
        } else {
            assertThat(all.stream().filter(one -> !one.keepsThePromise()))
                    .as("the seeds that break the promise")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"SERVING, AGENT_STOPPED", "BOTH, AGENT_STOPPED", "BOTH, AGENT_KILLED_THRICE"})
    void faultOfAllAgentsCostsNothing(ServerSpec.Labels labels, ServerFault fault) {
        ServerComparison result = play(labels, new Event(fault, Reach.ALL_PODS, 0, 0, 0, 15));

        assertThat(result.ours()).isEqualTo(new Losses(0, 0));
    }

    @ParameterizedTest
    @CsvSource({"AGENT_PORT_BLOCKED, false", "AGENT_PORT_BLOCKED, true", "AGENT_STOPPED_OFTEN, true"})
    void serversStayWhileTheirAgentsLoseEachOtherWhetherOrNotThoseSeeAConnection(
            ServerFault fault, boolean hidesConnections) {
        ServerComparison result =
                play(ServerSpec.Labels.SERVING, hidesConnections, new Event(fault, Reach.EACH_REPLICA, 0, 1, 0, 34));

        assertThat(result.ours()).isEqualTo(new Losses(0, 0));
    }

    @Test
    void supervisedServersWhoseAgentsLoseEachOtherForLongLoseOneLoadAndAMinute() {
        ServerComparison result =
                play(ServerSpec.Labels.BOTH, new Event(ServerFault.AGENT_PORT_BLOCKED, Reach.ALL_PODS, 0, 0, 0, 200));

        assertThat(result.ours().seconds()).isLessThanOrEqualTo(2 * (LOAD_SECONDS + 60));
        assertThat(result.violations()).isEmpty();
    }

    @Test
    void recreatedReplicaEntersItsServiceWhileAWorkerCannotReachTheOperator() {
        ServerComparison result = play(
                ServerSpec.Labels.SERVING,
                false,
                new Event(ServerFault.NODE_WITHOUT_OPERATOR, Reach.EACH_REPLICA, 0, 1, 0, 90),
                new Event(ServerFault.CRASH, Reach.ONE_POD, 0, 0, 1, 0));

        assertThat(result.ours().seconds()).isLessThanOrEqualTo(result.twin().seconds() + 3);
    }

    @Test
    void returnOfTheOperatorLeavesAReplicaInItsServiceThatHasStartedWithoutIt() {
        ServerComparison result = play(
                ServerSpec.Labels.SERVING,
                false,
                new Event(ServerFault.OPERATORS_DOWN, Reach.ONE_POD, 0, 0, 0, 60),
                new Event(ServerFault.CRASH, Reach.ONE_POD, 0, 0, 1, 0));

        assertThat(result.ours().seconds()).isLessThanOrEqualTo(result.twin().seconds() + 3);
    }

    @Test
    void replicaLeavesItsServiceWhileAWorkerIsFrozen() {
        ServerComparison result =
                play(ServerSpec.Labels.SERVING, new Event(ServerFault.FROZEN, Reach.ONE_POD, 0, 1, 0, 30));

        assertThat(result.twin().requests()).isGreaterThan(60);
        assertThat(result.ours().requests()).isLessThanOrEqualTo(15);
        assertThat(result.ours().seconds()).isLessThanOrEqualTo(result.twin().seconds() + 3);
    }

    @Test
    void profileThatRepairsBringsAReplicaBackAfterALostNode() {
        ServerComparison result =
                play(ServerSpec.Labels.REPAIRING, new Event(ServerFault.NODE_LOST, Reach.ONE_POD, 0, 1, 0, 0));

        assertThat(result.ours().seconds()).isLessThanOrEqualTo(60 + LOAD_SECONDS + 10);
        assertThat(result.violations()).isEmpty();
    }

    private static ServerComparison play(ServerSpec.Labels labels, Event event) {
        return play(labels, false, event);
    }

    private static ServerComparison play(ServerSpec.Labels labels, boolean hidesConnections, Event... events) {
        ServerSpec spec = new ServerSpec(labels, 2, LOAD_SECONDS, 300, 2, false, hidesConnections);
        return ServerComparison.run(new ServerPlot(1, spec, List.of(events)), timeline -> {});
    }

    private static void print(List<ServerComparison> all) {
        List<ServerComparison> failed =
                all.stream().filter(one -> !one.passes()).toList();
        failed.forEach(System.out::println);
        printVerdicts("servers", all);
        all.stream()
                .collect(Collectors.groupingBy(one -> one.plot().spec().labels(), TreeMap::new, Collectors.toList()))
                .forEach((labels, some) -> printVerdicts("with " + labels, some));
        Causes.print(failed.stream()
                .map(one -> one.plot().events().stream().map(Event::fault).toList()));
    }

    private static void printVerdicts(String what, List<ServerComparison> some) {
        Map<ServerComparison.Verdict, Long> counts = some.stream()
                .collect(Collectors.groupingBy(ServerComparison::verdict, TreeMap::new, Collectors.counting()));
        System.out.println(some.size() + " " + what + ": " + counts);
    }
}

package dev.fusebox.lab.table;

import static dev.fusebox.lab.table.RunStatistics.ms;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** The rows for network, node and start-up problems that are reported from practice. Most must cause no burn. */
final class RealWorldRows {
    /** Limits the seeds, because one run of these scenarios is minutes long. */
    private static final int MOST_SEEDS = 16;

    private RealWorldRows() {}

    static List<ResultTableRow> rows() {
        return List.of(
                new ResultTableRow(
                        "switch-failover",
                        "no network between any two of 8 pods for 0.4, 0.5, ... 0.9 s; for 13 s",
                        "0 burns; 13 s: every member told once",
                        RealWorldRows::switchFailover),
                new ResultTableRow(
                        "forgive-three-seconds",
                        "suspicionTimeoutMilliseconds: 5000, and one of 8 members stands still for 3 s",
                        "0 burns",
                        RealWorldRows::forgive),
                new ResultTableRow(
                        "bad-node-again-and-again",
                        "one of 8 members stands still for a second every half minute, for 10 min",
                        "at most 2 burns in each run",
                        RealWorldRows::badNode),
                new ResultTableRow(
                        "slow-start",
                        "8 agents start over five minutes",
                        "intact within 5 s of the last start, nobody told of a failure",
                        RealWorldRows::slowStart),
                new ResultTableRow(
                        "busy",
                        "8 members on busy nodes for 5 min; there a host vanishes, a process is killed, a node is cut off",
                        "0 verdicts; then every survivor told once, last <= 2.5 s",
                        RealWorldRows::busy),
                new ResultTableRow(
                        "frozen",
                        "a frozen process whose host answers, n = 3..32",
                        "every other member told once, last <= 3 s",
                        RealWorldRows::frozen));
    }

    private static RowResult switchFailover(ScenarioRunner runner) {
        List<String> burnt = new ArrayList<>();
        boolean met = true;
        for (int millis = 400; millis <= 900; millis += 100) {
            RunStatistics o = runner.run(outage(10_000 + millis, 40), seeds(runner));
            long runs = o.reports().stream().filter(r -> r.burns().told() > 0).count();
            met &= runs == 0 && o.clean();
            burnt.add("%d ms %d%s".formatted(millis, runs, o.violations()));
        }
        RunStatistics cut = runner.run(outage(23_000, 90), seeds(runner));
        return new RowResult(
                "runs of %d that burnt: %s; 13 s: %s"
                        .formatted(seeds(runner), String.join(", ", burnt), describeNotifications(cut, 0, 8)),
                met && isNotifiedOnce(cut, 0, 8) && cut.clean());
    }

    private static String outage(int untilMillis, int seconds) {
        return """
                members: 8
                duration: %ds
                faults: [{at: 10s, until: %dms, dropIngress: [m0, m1, m2, m3, m4, m5, m6, m7]}]
                """.formatted(seconds, untilMillis);
    }

    private static RowResult forgive(ScenarioRunner runner) {
        RunStatistics o = runner.run("""
                members: 8
                duration: 60s
                detection: {suspicionTimeoutMilliseconds: 5000}
                faults: [{at: 10s, until: 13s, pause: [m3]}]
                """, seeds(runner));
        return new RowResult(
                "told %d in %d runs%s".formatted(o.told(), o.reports().size(), o.violations()), isQuiet(o));
    }

    private static RowResult badNode(ScenarioRunner runner) {
        RunStatistics o = runner.run("""
                members: 8
                duration: 11min
                faults: [{at: 10s, until: 10min, blink: {members: [m3], stopped: 1s, running: 30s}}]
                """, Math.max(1, seeds(runner) / 4));
        List<Integer> burns = o.reports().stream()
                .map(r -> Math.ceilDiv(r.burns().told(), 8))
                .sorted()
                .toList();
        return new RowResult("burns by run %s%s".formatted(burns, o.violations()), burns.getLast() <= 2 && o.clean());
    }

    private static RowResult slowStart(ScenarioRunner runner) {
        List<FormationTimer> seen = Collections.synchronizedList(new ArrayList<>());
        RunStatistics o = runner.runWatched(
                "{members: 8, duration: 340s, startWithin: 5min}", Math.max(1, seeds(runner) / 2), () -> {
                    FormationTimer forming = new FormationTimer(8);
                    seen.add(forming);
                    return forming;
                });
        double worst = seen.stream()
                .mapToDouble(FormationTimer::intactAfterMillis)
                .max()
                .orElse(Double.NaN);
        return new RowResult(
                "intact at most %s after the last start, told of a failure %d in %d runs%s"
                        .formatted(ms(worst), o.told(), o.reports().size(), o.violations()),
                isQuiet(o) && worst <= 5_000);
    }

    private static RowResult busy(ScenarioRunner runner) {
        String busy = "{at: 10s, busy: {members: %s}}"
                .formatted(CrashRows.names(IntStream.range(0, 8).boxed().toList()));
        RunStatistics quiet = runner.run(
                "{members: 8, duration: 310s, faults: [%s]}".formatted(busy), Math.max(1, seeds(runner) / 2));
        int verdicts = quiet.falseVerdicts() + quiet.aboutFaulty();
        boolean met = verdicts == 0 && isQuiet(quiet);
        List<String> texts = new ArrayList<>();
        // A member on a partitioned node cannot learn of the burn from the operator either.
        String cut = "partition: [[m0, m1, m2, m4, m5, m6, m7], [m3]]}, {at: 6s, operator: down";
        for (String fault : List.of("crash: [m3]", "kill: [m3]", cut)) {
            RunStatistics o = runner.runAtAllPhases(
                    at -> "{members: 8, duration: 20s, faults: [%s, {at: %s, %s}]}"
                            .formatted(busy.replace("10s", "5s"), at, fault),
                    runner.seeds());
            // A partitioned member is alive and must be notified too.
            int survivors = fault.startsWith("partition") ? 8 : 7;
            met &= isNotifiedOnce(o, 1, survivors) && o.lastNotice(1, 1) <= 2_500 && o.clean();
            texts.add(fault.replaceAll(":.*", "") + " " + describeNotifications(o, 1, survivors));
        }
        return new RowResult(
                "verdicts %d, told %d in %d runs%s; %s"
                        .formatted(
                                verdicts,
                                quiet.told(),
                                quiet.reports().size(),
                                quiet.violations(),
                                String.join("; ", texts)),
                met);
    }

    private static RowResult frozen(ScenarioRunner runner) {
        List<String> texts = new ArrayList<>();
        boolean met = true;
        for (int n : runner.sizes(3, 8, 32)) {
            RunStatistics o = runner.runAtAllPhases(
                    at -> "{members: %d, duration: 20s, faults: [{at: %s, pause: [m1]}]}".formatted(n, at),
                    seeds(runner));
            met &= isNotifiedOnce(o, 0, n - 1) && o.lastNotice(0, 1) <= 3_000 && o.clean();
            texts.add("n=%d: %s".formatted(n, describeNotifications(o, 0, n - 1)));
        }
        return new RowResult(String.join("; ", texts), met);
    }

    private static int seeds(ScenarioRunner runner) {
        return Math.min(MOST_SEEDS, runner.seeds());
    }

    private static boolean isQuiet(RunStatistics o) {
        return o.told() == 0 && o.clean();
    }

    /** Returns whether every survivor was notified of the burn after the fault, and there was no other burn. */
    private static boolean isNotifiedOnce(RunStatistics o, int fault, int survivors) {
        return o.missing() == 0
                && o.unnoticed(fault) == 0
                && o.told() == survivors * o.reports().size();
    }

    private static String describeNotifications(RunStatistics o, int fault, int survivors) {
        return "told %d of %d, last p50 %s, worst %s%s"
                .formatted(
                        o.told(),
                        survivors * o.reports().size(),
                        ms(o.lastNotice(fault, 0.5)),
                        ms(o.lastNotice(fault, 1)),
                        o.violations());
    }
}

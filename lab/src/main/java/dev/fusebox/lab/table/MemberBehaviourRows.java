package dev.fusebox.lab.table;

import static dev.fusebox.lab.table.RunStatistics.ms;

import dev.fusebox.lab.sim.report.RunReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The rows for members that pause, lie, join and leave, and for the traffic of a group. */
final class MemberBehaviourRows {
    private MemberBehaviourRows() {}

    static List<ResultTableRow> rows() {
        return List.of(
                new ResultTableRow(
                        "blink",
                        "C of n members stopped and running in turn for D: n = 32 (128 above), C = 1, 4, 8 (16, 32), D = 0.128, 0.5, 1.5, 8, 33 s",
                        "healthy about healthy: 0 in every cell",
                        MemberBehaviourRows::blink),
                new ResultTableRow(
                        "liars-accuse",
                        "one liar, and H-1 = 3 liars, accusing, n = 16",
                        "no healthy member removed",
                        MemberBehaviourRows::accuse),
                new ResultTableRow(
                        "liars-vouch",
                        "liars vouching for a dead member, also as helpers: 1 of 6, 1 and 3 of 16",
                        "dead member found within 2 s",
                        MemberBehaviourRows::vouch),
                new ResultTableRow(
                        "churn",
                        "joins and leaves every 500 ms for 5 min under 10 % loss",
                        "no burn by the churn",
                        MemberBehaviourRows::churn),
                new ResultTableRow(
                        "dead-joiner",
                        "a joiner that dies after its acknowledgement, before its first heartbeat",
                        "noticed within 1.5 s",
                        MemberBehaviourRows::deadJoiner),
                new ResultTableRow(
                        "traffic",
                        "messages, bytes and wake-ups per member and second, n = 8..1000, quiet and with one dead member",
                        "quiet: flat within 10 % from n = 16 on; after a death back to quiet + 10 % within 10 s",
                        MemberBehaviourRows::traffic));
    }

    private static RowResult blink(ScenarioRunner runner) {
        boolean large = runner.largest() >= 128;
        int n = large ? 128 : 32;
        List<String> texts = new ArrayList<>();
        // As in Lifeguard: counts verdicts about members that are not stopped, from any observer.
        int falseWhenShort = 0;
        boolean met = true;
        for (int count : large ? List.of(1, 4, 16, 32) : List.of(1, 4, 8)) {
            for (int stopped : List.of(128, 500, 1_500, 8_000, 33_000)) {
                String hit =
                        CrashRows.names(IntStream.range(1, count + 1).boxed().toList());
                RunStatistics o = runner.run("""
                        members: %d
                        fate: None
                        duration: 100s
                        faults: [{at: 10s, until: 90s, blink: {members: %s, stopped: %dms, running: %dms}}]
                        """.formatted(n, hit, stopped, stopped), Math.max(1, runner.seeds() / 20));
                met &= o.healthyAboutHealthy() == 0 && o.clean();
                falseWhenShort += stopped <= 500 ? o.falseVerdicts() : 0;
                runner.progress()
                        .accept("C=%d D=%d ms: healthy about healthy %d, all false %d%s"
                                .formatted(count, stopped, o.healthyAboutHealthy(), o.falseVerdicts(), o.violations()));
                if (o.healthyAboutHealthy() > 0 || o.falseVerdicts() > 0 || !o.clean()) {
                    texts.add("C=%d D=%d ms: healthy about healthy %d, all false %d%s"
                            .formatted(count, stopped, o.healthyAboutHealthy(), o.falseVerdicts(), o.violations()));
                }
            }
        }
        return new RowResult(
                "n=%d: %s; false reports at D <= 0.5 s: %d"
                        .formatted(
                                n,
                                texts.isEmpty() ? "no false verdict in any cell" : String.join("; ", texts),
                                falseWhenShort),
                met);
    }

    private static RowResult accuse(ScenarioRunner runner) {
        List<Integer> observers = CrashRows.observers(16, 7);
        RunStatistics all = new RunStatistics(List.of());
        for (int liars : List.of(1, 3)) {
            all = all.and(runner.run(
                    "{members: 16, duration: 40s, faults: [{at: 10s, lie: {members: %s, about: [m7], say: accuse}}]}"
                            .formatted(CrashRows.names(observers.subList(0, liars)))));
        }
        return new RowResult(
                "verdicts about healthy members %d, told %d in %d runs%s"
                        .formatted(
                                all.falseVerdicts(), all.told(), all.reports().size(), all.violations()),
                all.falseVerdicts() == 0 && all.told() == 0 && all.clean());
    }

    private record Liars(int members, int count) {}

    private static RowResult vouch(ScenarioRunner runner) {
        List<String> texts = new ArrayList<>();
        boolean met = true;
        for (Liars liars : List.of(new Liars(6, 1), new Liars(16, 1), new Liars(16, 3))) {
            List<Integer> observers = CrashRows.observers(liars.members(), 2);
            RunStatistics o =
                    runner.run("""
                    members: %d
                    duration: 40s
                    faults:
                    - {at: 9s, lie: {members: %s, about: [m2], say: vouch}}
                    - {at: 10s, crash: [m2]}
                    """.formatted(liars.members(), CrashRows.names(observers.subList(0, liars.count()))));
            double worst = o.lastNotice(1, 1);
            met &= worst <= 2_000 && o.unnoticed(1) == 0 && o.missing() == 0 && o.falseVerdicts() == 0 && o.clean();
            texts.add("%d of %d: last notice p50 %s, worst %s%s"
                    .formatted(liars.count(), liars.members(), ms(o.lastNotice(1, 0.5)), ms(worst), o.violations()));
        }
        return new RowResult(String.join("; ", texts), met);
    }

    private static RowResult churn(ScenarioRunner runner) {
        StringBuilder faults = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            long at = 10_000 + 1_000L * i;
            faults.append("- {at: %dms, join: [m%d]}%n".formatted(at, 16 + i));
            faults.append("- {at: %dms, leave: [m%d]}%n".formatted(at + 500, i));
        }
        RunStatistics o = runner.run(
                "members: 16\nduration: 330s\nnetwork: {loss: 0.1}\nfaults:\n" + faults,
                Math.max(1, runner.seeds() / 20));
        int verdicts = o.aboutFaulty() + o.falseVerdicts();
        return new RowResult(
                "%d joins and leaves in %d runs: told %d, verdicts %d%s"
                        .formatted(600 * o.reports().size(), o.reports().size(), o.told(), verdicts, o.violations()),
                o.told() == 0 && verdicts == 0 && o.clean());
    }

    private static RowResult deadJoiner(ScenarioRunner runner) {
        RunStatistics o =
                runner.run("{members: 8, duration: 20s, faults: [{at: 10s, join: [m8]}, {at: 10015ms, crash: [m8]}]}");
        // A joiner that dies before it has any stream gets no verdict; it is reported missing after its grace period.
        long noticed = o.reports().size() - o.unnoticed(1);
        double worst = o.firstVerdict(1, 1);
        return new RowResult(
                "of %d, %d were noticed; first verdict p50 %s, worst %s%s"
                        .formatted(o.reports().size(), noticed, ms(o.firstVerdict(1, 0.5)), ms(worst), o.violations()),
                noticed > 0 && worst <= 1_500 && o.clean());
    }

    private static RowResult traffic(ScenarioRunner runner) {
        List<String> texts = new ArrayList<>();
        double least = Double.MAX_VALUE;
        double most = 0;
        boolean met = true;
        for (int n : runner.sizes(8, 16, 32, 128, 1_000)) {
            RunReport.Traffic quiet = runner.run("{members: %d, duration: 30s}".formatted(n), 1)
                    .reports()
                    .getFirst()
                    .traffic();
            // The crash comes before traffic is counted. With fate None nothing burns, so the roster stays the same.
            RunReport.Traffic dead = runner.run(
                            "{members: %d, duration: 60s, fate: None, faults: [{at: 500ms, crash: [m1]}]}".formatted(n),
                            1)
                    .reports()
                    .getFirst()
                    .traffic();
            texts.add(String.format(
                    Locale.ROOT,
                    "n=%d: %.1f messages, %.0f bytes, %.1f wake-ups (one dead: %.1f, %.0f, %.1f)",
                    n,
                    quiet.messagesPerMemberPerSecond(),
                    quiet.bytesPerMemberPerSecond(),
                    quiet.wakeUpsPerMemberPerSecond(),
                    dead.messagesPerMemberPerSecond(),
                    dead.bytesPerMemberPerSecond(),
                    dead.wakeUpsPerMemberPerSecond()));
            if (n >= 16) {
                least = Math.min(least, quiet.messagesPerMemberPerSecond());
                most = Math.max(most, quiet.messagesPerMemberPerSecond());
                met &= dead.messagesPerMemberPerSecond() <= 1.1 * quiet.messagesPerMemberPerSecond();
            }
        }
        return new RowResult(String.join("; ", texts), met && most <= 1.1 * least);
    }
}

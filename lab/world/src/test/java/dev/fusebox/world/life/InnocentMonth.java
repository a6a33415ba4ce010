package dev.fusebox.world.life;

import dev.fusebox.world.cluster.Habits;
import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.life.Fault.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Thirty days of a job whose nodes never slow it. Its pace varies by its {@link Habits}, it restarts a few times, the
 * operator changes its leader, and some links are degraded at no cost. Fusebox must break no rule of {@link SlownessReferee}.
 */
record InnocentMonth(int seed, String words, Account account, String timeline) {
    /** How often each comes in a month, on average. */
    private static final Map<Kind, Double> COUNTS = new TreeMap<>(Map.of(
            Kind.CRASH, 2.0, Kind.DRAIN, 2.0, Kind.SLOW_NODE, 2.0, Kind.LEADER_LOST, 2.0, Kind.OPERATOR_OUTAGE, 0.5));

    static InnocentMonth play(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        String words = String.join(
                " ",
                "seed=" + seed + " days=30 spares=2",
                pick(random, "servers=3", "servers=4", "servers=4", "servers=6"),
                pick(random, "load=60", "load=60", "load=60", "load=900"),
                pick(random, "steps=no", "steps=no", "steps=no", "steps=yes"),
                pick(random, "person=yes", "person=yes", "person=yes", "person=no"),
                pick(random, "unsaved=3600", "unsaved=3600", "checkpoint=600 unsaved=600", "save-within=60"));
        Settings settings = Settings.parse(words);
        List<Fault> faults = faults(settings, random);
        Life life = new Life(settings, faults, new Ideal(settings, faults), Rival.FUSEBOX);
        // The shortest alert lasts ten minutes, and must not fall between two evaluations.
        life.idle.reportsPerEvaluation = 4;
        try (life) {
            life.playFaults(settings.seconds());
        }
        return new InnocentMonth(seed, words, life.account, life.world.timeline());
    }

    private static List<Fault> faults(Settings settings, SplittableRandom random) {
        List<Fault> faults = new ArrayList<>();
        COUNTS.forEach((kind, count) -> {
            double gap = settings.seconds() / count;
            for (double at = gap * random.nextExponential();
                    at < settings.seconds();
                    at += gap * random.nextExponential()) {
                faults.add(fault(kind, random.nextInt(settings.allServers()), (int) at, random));
            }
        });
        faults.sort(Comparator.comparingInt(Fault::start));
        return faults;
    }

    private static Fault fault(Kind kind, int server, int at, SplittableRandom random) {
        double seconds = switch (kind) {
            case SLOW_NODE -> Habits.logUniform(random, Settings.DAY, 30 * Settings.DAY);
            case DRAIN -> Habits.logUniform(random, 600, Settings.DAY);
            default -> Habits.logUniform(random, 60, 2_700);
        };
        Slowness link = new Slowness(random.nextBoolean() ? Slowness.Cause.PCIE_WIDTH : Slowness.Cause.PORT_RATE, 0);
        Optional<Slowness> harmless = Optional.of(link).filter(_ -> kind == Kind.SLOW_NODE);
        return new Fault(kind, server, at, at + (int) seconds, random.nextBoolean(), harmless);
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns the broken rules, and the broken promises. */
    List<String> failures() {
        List<String> failures = new ArrayList<>(account.violations);
        account.findings.forEach(finding -> failures.add(finding.rule() + ": " + finding.text()));
        return failures;
    }

    @Override
    public String toString() {
        return "%s: %d alerts (%d repeated), %d interruptions, %d degraded links left%s"
                .formatted(
                        words,
                        account.alerts,
                        account.repeatedAlerts,
                        account.interruptions,
                        account.slowNodesLeft,
                        failures().isEmpty() ? "" : "; FAILS " + failures());
    }
}

package dev.fusebox.measure.falsealarms;

import dev.fusebox.harness.observe.Percentiles;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The result of cutting off the leading operator's node. Times are since the cut.
 *
 * @param ledMillis the time until another operator led
 * @param attachedMillis the time until all reachable agents were attached to it
 * @param intactMillis the time until the next epoch was intact
 * @param reachable the number of members that were not cut off
 * @param members the size of the next epoch when it became intact
 */
record LeaderCut(long ledMillis, long attachedMillis, long intactMillis, int reachable, int members) {
    /** The bound for agents to find the next leader. It starts at the election, which depends on the Lease alone. */
    private static final long MAX_MILLIS = 15_000;

    private long foundMillis() {
        return attachedMillis - ledMillis;
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "another leads after %d ms, and has all %d agents %d ms later; next epoch intact after %d ms with %d",
                ledMillis,
                reachable,
                foundMillis(),
                intactMillis,
                members);
    }

    static boolean meetsBounds(List<LeaderCut> cuts) {
        return intact(cuts) == cuts.size()
                && (cuts.isEmpty() || millis(cuts, LeaderCut::foundMillis).at(99) <= MAX_MILLIS);
    }

    /** A row for each time, and a line about the epochs. */
    static String table(List<LeaderCut> cuts) {
        if (cuts.isEmpty()) {
            return "";
        }
        return String.format(Locale.ROOT, "%-36s %7s %7s %7s%n", "ms", "p50", "p99", "last")
                + row("from the cut until another leads", millis(cuts, LeaderCut::ledMillis))
                + row("from then until it has all agents", millis(cuts, LeaderCut::foundMillis))
                + row("from the cut until it has all agents", millis(cuts, LeaderCut::attachedMillis))
                + row("from the cut until intact again", millis(cuts, LeaderCut::intactMillis))
                + String.format(
                        Locale.ROOT,
                        "leader: %d of %d next epochs had all members that could be reached%n",
                        intact(cuts),
                        cuts.size());
    }

    private static long intact(List<LeaderCut> cuts) {
        return cuts.stream().filter(cut -> cut.members == cut.reachable).count();
    }

    private static Percentiles millis(List<LeaderCut> cuts, ToLongFunction<LeaderCut> value) {
        return Percentiles.of(cuts.stream().map(value::applyAsLong).toList());
    }

    private static String row(String name, Percentiles millis) {
        return String.format(Locale.ROOT, "%-36s %7d %7d %7d%n", name, millis.at(50), millis.at(99), millis.last());
    }
}

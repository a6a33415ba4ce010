package dev.fusebox.measure.soak;

import dev.fusebox.harness.observe.Percentiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The soak test's results: a row for each kind of disruption, in the order of first occurrence. Not thread-safe. */
final class SoakTable {
    private static final String HEADER = "%-42s %5s %8s %8s %8s %7s%n";
    private static final String ROW = "%-42s %5d %8d %8d %8d %7d%n";

    private final Map<String, List<Row>> rows = new LinkedHashMap<>();

    private record Row(long millis, int actions, int faults) {}

    void add(String disruption, long millis, int actions, int faults) {
        rows.computeIfAbsent(disruption, name -> new ArrayList<>()).add(new Row(millis, actions, faults));
    }

    String text() {
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, HEADER, "happening", "times", "s p50", "s last", "actions", "faults"));
        rows.forEach((name, all) -> {
            Percentiles seconds =
                    Percentiles.of(all.stream().map(row -> row.millis() / 1_000).toList());
            text.append(String.format(
                    Locale.ROOT,
                    ROW,
                    name,
                    all.size(),
                    seconds.at(50),
                    seconds.last(),
                    all.stream().mapToInt(Row::actions).sum(),
                    all.stream().mapToInt(Row::faults).sum()));
        });
        return text.toString();
    }
}

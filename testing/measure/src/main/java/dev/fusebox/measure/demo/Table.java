package dev.fusebox.measure.demo;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.observe.Percentiles;
import dev.fusebox.harness.trial.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * A series of runs as a table, one row per fault.
 *
 * @param stalledToo whether the latencies include runs in which an agent stalled, as all do on busy nodes
 */
record Table(List<Outcome> outcomes, boolean stalledToo) {
    private static final String ROW = "%-6s %5s %13s %11s %8s %8s %8s %11s %12s %11s%n";

    String text() {
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                ROW,
                "fault",
                "runs",
                "notified once",
                "with stall",
                "p50 ms",
                "p90 ms",
                "last ms",
                "status p50",
                "status last",
                "other burns"));
        outcomes.stream().map(Outcome::fault).distinct().forEach(fault -> text.append(row(fault)));
        return text.toString();
    }

    private String row(FaultKind fault) {
        List<Outcome> runs =
                outcomes.stream().filter(outcome -> outcome.fault() == fault).toList();
        List<Outcome> counted = runs.stream()
                .filter(outcome -> stalledToo || !outcome.hadOwnStall())
                .toList();
        Percentiles notices = Percentiles.of(
                counted.stream().flatMap(outcome -> outcome.millis().stream()).toList());
        Percentiles status = Percentiles.of(counted.stream()
                .map(Outcome::statusMillis)
                .filter(OptionalLong::isPresent)
                .map(OptionalLong::getAsLong)
                .toList());
        long notifiedOnce = runs.stream().filter(Outcome::allNotifiedOnce).count();
        return String.format(
                Locale.ROOT,
                ROW,
                fault.word(),
                runs.size(),
                notifiedOnce + "/" + runs.size(),
                runs.stream().filter(Outcome::hadOwnStall).count(),
                shown(notices, 50),
                shown(notices, 90),
                shown(notices, 100),
                shown(status, 50),
                shown(status, 100),
                runs.stream().mapToLong(Outcome::otherBurns).sum());
    }

    private static String shown(Percentiles values, int percent) {
        return values.isEmpty() ? "-" : Long.toString(values.at(percent));
    }
}

package dev.fusebox.lab.table;

import dev.fusebox.lab.sim.report.FaultTimes;
import dev.fusebox.lab.sim.report.RunReport;
import dev.fusebox.lab.sim.report.RunReport.FaultReport;
import dev.fusebox.lab.sim.watch.MemberNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Statistics over several runs. Times are milliseconds from the start of a fault, or NaN if no run has a value.
 *
 * @param reports one for each run
 */
record RunStatistics(List<RunReport> reports) {
    RunStatistics {
        reports = List.copyOf(reports);
    }

    /** Returns the statistics over both sets of runs. */
    RunStatistics and(RunStatistics other) {
        List<RunReport> all = new ArrayList<>(reports);
        all.addAll(other.reports);
        return new RunStatistics(all);
    }

    /** Returns a percentile of the time from the fault to the first verdict. */
    double firstVerdict(int fault, double share) {
        return percentile(fault, f -> f.firstVerdictMillis().stream(), share);
    }

    /** Returns a percentile of the time from the fault to the last notification. */
    double lastNotice(int fault, double share) {
        return percentile(fault, f -> f.notice().last().stream(), share);
    }

    /** Returns the number of runs without a verdict after the fault. */
    long unnoticed(int fault) {
        return reports.stream()
                .map(r -> r.faults().get(fault))
                .filter(f -> f.firstVerdictMillis().isEmpty())
                .count();
    }

    /** Returns the number of live members that were not notified, over all runs. */
    int missing() {
        return sum(r -> r.faults().stream().mapToInt(f -> f.notice().missing()).sum());
    }

    /** Returns the number of verdicts about healthy members, from any observer. */
    int falseVerdicts() {
        return sum(r -> r.verdicts().healthyAboutHealthy() + r.verdicts().faultyAboutHealthy());
    }

    int healthyAboutHealthy() {
        return sum(r -> r.verdicts().healthyAboutHealthy());
    }

    int aboutFaulty() {
        return sum(r -> r.verdicts().aboutFaulty());
    }

    int told() {
        return sum(r -> r.burns().told());
    }

    int flaps() {
        return sum(RunReport::flaps);
    }

    /** Returns the number of members that reported their run's most common set, summed over all runs. */
    int agreeing() {
        return sum(r -> r.cuts().stream().mapToInt(RunReport.Cut::seenBy).max().orElse(0));
    }

    /** Returns the number of runs in which the union of the reported sets differs from the dead members. */
    long inexactUnions(List<Integer> dead) {
        Set<String> exact = dead.stream().map(MemberNames::name).collect(Collectors.toSet());
        return reports.stream()
                .filter(r -> !r.cuts().stream()
                        .flatMap(c -> c.members().stream())
                        .collect(Collectors.toSet())
                        .equals(exact))
                .count();
    }

    /** Returns the number of runs that violated an invariant. */
    long violated() {
        return reports.stream().filter(r -> !r.invariantsViolated().isEmpty()).count();
    }

    /** Returns whether no run violated an invariant. */
    boolean clean() {
        return violated() == 0;
    }

    int sum(ToIntFunction<RunReport> value) {
        return reports.stream().mapToInt(value).sum();
    }

    private double percentile(int fault, Function<FaultReport, Stream<Double>> value, double share) {
        List<Double> values = reports.stream()
                .flatMap(r -> value.apply(r.faults().get(fault)))
                .toList();
        return FaultTimes.percentile(values, share).orElse(Double.NaN);
    }

    /** Formats milliseconds for the table. */
    static String ms(double millis) {
        return Double.isNaN(millis) ? "-" : String.format(Locale.ROOT, "%.0f ms", millis);
    }

    /** Returns the note to append to a row's text if invariants were violated, otherwise an empty string. */
    String violations() {
        return clean() ? "" : "; **invariants violated in %d of %d runs**".formatted(violated(), reports.size());
    }
}

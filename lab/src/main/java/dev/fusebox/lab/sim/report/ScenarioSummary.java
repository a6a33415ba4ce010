package dev.fusebox.lab.sim.report;

import static dev.fusebox.lab.sim.report.FaultTimes.percentile;

import dev.fusebox.lab.sim.report.RunReport.FaultReport;
import java.util.List;
import java.util.Optional;

/**
 * Summarises many runs of one scenario, with names and order as in the JSON. Percentiles cover all faults that have a value.
 *
 * @param violated the number of runs that violated an invariant
 * @param missing the number of live members that were not notified, over all runs
 * @param healthyAboutHealthy the number of verdicts by healthy members about healthy members, over all runs
 */
public record ScenarioSummary(
        int runs,
        long violated,
        Optional<Double> firstVerdictP50Millis,
        Optional<Double> firstVerdictP99Millis,
        Optional<Double> lastNoticeP50Millis,
        Optional<Double> lastNoticeP99Millis,
        int missing,
        int healthyAboutHealthy,
        int flaps) {
    /** Summarises the runs. */
    public static ScenarioSummary of(List<RunReport> reports) {
        List<FaultReport> faults =
                reports.stream().flatMap(r -> r.faults().stream()).toList();
        List<Double> verdicts =
                faults.stream().flatMap(f -> f.firstVerdictMillis().stream()).toList();
        List<Double> notices =
                faults.stream().flatMap(f -> f.notice().last().stream()).toList();
        return new ScenarioSummary(
                reports.size(),
                reports.stream().filter(r -> !r.invariantsViolated().isEmpty()).count(),
                percentile(verdicts, 0.5),
                percentile(verdicts, 0.99),
                percentile(notices, 0.5),
                percentile(notices, 0.99),
                faults.stream().mapToInt(f -> f.notice().missing()).sum(),
                reports.stream()
                        .mapToInt(r -> r.verdicts().healthyAboutHealthy())
                        .sum(),
                reports.stream().mapToInt(RunReport::flaps).sum());
    }

    /** Formats the summary as one line of text. */
    public String text() {
        return "%d runs, %d with violations: first verdict p50 %s, p99 %s ms; last notice p50 %s, p99 %s ms; missing %d; healthy about healthy %d%n"
                .formatted(
                        runs,
                        violated,
                        TextReport.number(firstVerdictP50Millis),
                        TextReport.number(firstVerdictP99Millis),
                        TextReport.number(lastNoticeP50Millis),
                        TextReport.number(lastNoticeP99Millis),
                        missing,
                        healthyAboutHealthy);
    }
}

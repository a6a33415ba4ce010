package dev.fusebox.lab.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Summarises many runs of one scenario in one line. Percentiles cover all faults that have a value. */
public final class ScenarioSummary {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<RunReport> reports = new ArrayList<>();

    /** Adds a run. */
    public void add(RunReport report) {
        reports.add(report);
    }

    /** Returns whether any run violated an invariant. */
    public boolean violated() {
        return reports.stream().anyMatch(r -> !r.invariantsViolated().isEmpty());
    }

    /** Formats the summary as one line of JSON, without a line terminator. */
    public String json() {
        ObjectNode root = JSON.createObjectNode();
        root.put("runs", reports.size());
        root.put("violated", violations());
        put(root, "firstVerdictP50Millis", firstVerdict(0.5));
        put(root, "firstVerdictP99Millis", firstVerdict(0.99));
        put(root, "lastNoticeP50Millis", lastNotice(0.5));
        put(root, "lastNoticeP99Millis", lastNotice(0.99));
        root.put("missing", missing());
        root.put("healthyAboutHealthy", healthyAboutHealthy());
        root.put("flaps", reports.stream().mapToInt(RunReport::flaps).sum());
        ObjectNode line = JSON.createObjectNode();
        line.set("summary", root);
        return line.toString();
    }

    /** Formats the summary as one line of text. */
    public String text() {
        return "%d runs, %d with violations: first verdict p50 %s, p99 %s ms; last notice p50 %s, p99 %s ms; missing %d; healthy about healthy %d%n"
                .formatted(
                        reports.size(),
                        violations(),
                        shown(firstVerdict(0.5)),
                        shown(firstVerdict(0.99)),
                        shown(lastNotice(0.5)),
                        shown(lastNotice(0.99)),
                        missing(),
                        healthyAboutHealthy());
    }

    /** Returns a percentile of the time to the first verdict, over all faults of all runs. */
    public Optional<Double> firstVerdict(double share) {
        return percentile(
                reports.stream()
                        .flatMap(r -> r.faults().stream())
                        .flatMap(f -> f.firstVerdictMillis().stream())
                        .sorted()
                        .toList(),
                share);
    }

    /** Returns a percentile of the time to the last notification, over all faults of all runs. */
    public Optional<Double> lastNotice(double share) {
        return percentile(
                reports.stream()
                        .flatMap(r -> r.faults().stream())
                        .flatMap(f -> f.notice().last().stream())
                        .sorted()
                        .toList(),
                share);
    }

    /** Returns the number of live members that were not notified, over all runs. */
    public int missing() {
        return reports.stream()
                .flatMap(r -> r.faults().stream())
                .mapToInt(f -> f.notice().missing())
                .sum();
    }

    /** Returns the number of verdicts by healthy members about healthy members, over all runs. */
    public int healthyAboutHealthy() {
        return reports.stream()
                .mapToInt(r -> r.verdicts().healthyAboutHealthy())
                .sum();
    }

    private long violations() {
        return reports.stream().filter(r -> !r.invariantsViolated().isEmpty()).count();
    }

    private static Optional<Double> percentile(List<Double> sorted, double share) {
        return sorted.isEmpty()
                ? Optional.empty()
                : Optional.of(sorted.get(Math.max(0, (int) Math.ceil(share * sorted.size()) - 1)));
    }

    private static void put(ObjectNode node, String key, Optional<Double> value) {
        value.ifPresentOrElse(v -> node.put(key, v), () -> node.putNull(key));
    }

    private static String shown(Optional<Double> value) {
        return value.map(v -> "%.0f".formatted(v)).orElse("-");
    }
}

package dev.fusebox.operator;

import dev.fusebox.operator.history.Cost;
import dev.fusebox.operator.history.FailureHistory;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The counters of incidents and time lost that share one label. */
record HistoryMetrics(PrometheusRegistry registry, String label, Supplier<Map<String, Cost>> sums) {
    static void register(PrometheusRegistry registry, FailureHistory history) {
        HistoryMetrics namespaces = new HistoryMetrics(registry, "namespace", history::byNamespace);
        namespaces.counter(
                "fusebox_namespace_incidents_total",
                "Incidents of the namespace's groups while this replica led.",
                Cost::incidents);
        namespaces.counter(
                "fusebox_namespace_lost_seconds_total",
                "Duration of the interruptions of the namespace's jobs and replicas. Rises after one has ended.",
                Cost::seconds);
        namespaces.counter(
                "fusebox_namespace_lost_member_seconds_total",
                "Duration of the interruptions of the namespace's jobs and replicas, each multiplied by its members.",
                Cost::memberSeconds);
        HistoryMetrics nodes = new HistoryMetrics(registry, "node", history::byNode);
        nodes.counter(
                "fusebox_node_incidents_total",
                "Incidents that a pod on the node caused while this replica led.",
                Cost::incidents);
        nodes.counter(
                "fusebox_node_lost_member_seconds_total",
                "The node's share of the time that its pods have cost jobs and replicas, multiplied by their members.",
                Cost::memberSeconds);
    }

    private void counter(String name, String help, ToDoubleFunction<Cost> figure) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(label)
                .callback(counter -> sums.get().forEach((key, sum) -> counter.call(figure.applyAsDouble(sum), key)))
                .register(registry);
    }
}

package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.Chart;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the operators' metrics through the API server. */
public record OperatorView(KubernetesClient client) {
    private static final int METRICS_PORT = 9090;

    /**
     * An operator that answered.
     *
     * @param agents the number of attached agents
     */
    public record Replica(String pod, String node, boolean leads, int agents) {}

    /** Returns the operators that answer now, except those on the given node. */
    public List<Replica> without(String node) {
        return client
                .pods()
                .inNamespace(Chart.NAMESPACE)
                .withLabel("app.kubernetes.io/name", Chart.OPERATOR)
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getSpec().getNodeName() != null
                        && !pod.getSpec().getNodeName().equals(node))
                .flatMap(pod -> replica(pod).stream())
                .sorted(Comparator.comparing(Replica::pod))
                .toList();
    }

    private Optional<Replica> replica(Pod pod) {
        String name = pod.getMetadata().getName();
        String path = "/api/v1/namespaces/" + Chart.NAMESPACE + "/pods/" + name + ":" + METRICS_PORT + "/proxy/metrics";
        try {
            return Optional.ofNullable(client.raw(path))
                    .map(Metrics::new)
                    .map(metrics -> new Replica(
                            name, pod.getSpec().getNodeName(), metrics.sum("fusebox_leader", Map.of()) == 1, (int)
                                    metrics.sum("fusebox_agents_attached", Map.of())));
        } catch (KubernetesClientException unreachable) {
            return Optional.empty();
        }
    }
}

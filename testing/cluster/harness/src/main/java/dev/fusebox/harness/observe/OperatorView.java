package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.Chart;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the operators' metrics at their pods' addresses, with a token of the embedded cluster's reader of metrics. */
public final class OperatorView implements AutoCloseable {
    private static final int METRICS_PORT = 9090;
    private static final int ANSWER_MILLISECONDS = 5_000;

    private final KubernetesClient client;
    private final KubernetesClient scraper;

    /** Requests a token, which lasts an hour. */
    public OperatorView(KubernetesClient client) {
        this.client = client;
        String token = client.serviceAccounts()
                .inNamespace("kube-system")
                .withName("metrics-reader")
                .tokenRequest()
                .getStatus()
                .getToken();
        // No authority has signed the certificate of the metrics port.
        this.scraper = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withOauthToken(token)
                        .withTrustCerts()
                        .withDisableHostnameVerification()
                        .withRequestTimeout(ANSWER_MILLISECONDS)
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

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
        String address = pod.getStatus().getPodIP();
        if (address == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(scraper.raw("https://" + address + ":" + METRICS_PORT + "/metrics"))
                    .map(Metrics::new)
                    .map(metrics -> new Replica(
                            name, pod.getSpec().getNodeName(), metrics.sum("fusebox_leader", Map.of()) == 1, (int)
                                    metrics.sum("fusebox_agents_attached", Map.of())));
        } catch (KubernetesClientException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        scraper.close();
    }
}

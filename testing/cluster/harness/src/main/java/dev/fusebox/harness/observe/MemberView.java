package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.HostClock;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the applications' logs and the agents' metrics through the API server. */
public final class MemberView {
    private static final int AGENT_PORT = 7118;

    private final KubernetesClient client;
    private final String namespace;
    private final Optional<HostClock> clock;

    /** For the embedded cluster, where all processes share one monotonic clock. */
    public MemberView(KubernetesClient client, String namespace) {
        this(client, namespace, Optional.empty());
    }

    /**
     * For any cluster.
     *
     * @param clock converts the kubelets' timestamps; empty if all pods run on this machine
     */
    public MemberView(KubernetesClient client, String namespace, Optional<HostClock> clock) {
        this.client = client;
        this.namespace = namespace;
        this.clock = clock;
    }

    /**
     * Returns the log of each pod's application, except logs that cannot be read now.
     *
     * @param seconds how far back to read
     */
    public List<SampleLog> logs(List<MemberPod> pods, int seconds) {
        List<SampleLog> logs = new ArrayList<>();
        for (MemberPod pod : pods) {
            reached(() -> {
                        ContainerResource application = client.pods()
                                .inNamespace(namespace)
                                .withName(pod.name())
                                .inContainer(SampleWorkload.APPLICATION);
                        return clock.isEmpty()
                                ? application.sinceSeconds(seconds).getLog()
                                : application
                                        .usingTimestamps()
                                        .sinceSeconds(seconds)
                                        .getLog();
                    })
                    .map(text -> clock.map(hosts -> SampleLog.readStamped(pod.name(), text, hosts))
                            .orElseGet(() -> SampleLog.read(pod.name(), text)))
                    .ifPresent(logs::add);
        }
        return logs;
    }

    /** The metrics of a pod's agent, empty if it cannot be reached. */
    public Optional<Metrics> agentMetrics(MemberPod pod) {
        String path = "/api/v1/namespaces/" + namespace + "/pods/" + pod.name() + ":" + AGENT_PORT + "/proxy/metrics";
        return reached(() -> client.raw(path)).map(Metrics::new);
    }

    /** Returns how often the agents of these pods have stalled since they started. */
    public double ownStalls(List<MemberPod> pods) {
        return pods.stream().mapToDouble(this::ownStalls).sum();
    }

    /** Returns 0 if the agent cannot be reached. */
    private double ownStalls(MemberPod pod) {
        return agentMetrics(pod)
                .map(metrics -> metrics.sum("fusebox_own_stalls_total", Map.of()))
                .orElse(0.0);
    }

    private static Optional<String> reached(Supplier<String> read) {
        try {
            return Optional.ofNullable(read.get());
        } catch (KubernetesClientException unreachable) {
            return Optional.empty();
        }
    }
}

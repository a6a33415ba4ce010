package dev.fusebox.harness.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.command.CommandFailure;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/**
 * The resource usage of an agent's container, as its kubelet measures it.
 *
 * @param pod the pod's name
 * @param cpuNanos the CPU time since the container started
 * @param residentBytes the current resident memory
 * @param atNanos the monotonic time of this reading
 */
public record ContainerUsage(String pod, long cpuNanos, long residentBytes, long atNanos) {
    private static final String AGENT = "fusebox-agent";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Readings for these pods, in their order. */
    public static List<ContainerUsage> ofAgents(KubernetesClient client, String namespace, List<MemberPod> pods) {
        return pods.stream().map(pod -> ofAgent(client, namespace, pod)).toList();
    }

    /** The share of one core that was used since an earlier reading. */
    public double coresSince(ContainerUsage earlier) {
        return (double) (cpuNanos - earlier.cpuNanos) / (atNanos - earlier.atNanos);
    }

    private static ContainerUsage ofAgent(KubernetesClient client, String namespace, MemberPod pod) {
        String path = "/api/v1/nodes/" + pod.node() + "/proxy/stats/summary";
        JsonNode summary = read(client.raw(path));
        for (JsonNode one : summary.path("pods")) {
            if (one.path("podRef").path("name").asText().equals(pod.name())
                    && one.path("podRef").path("namespace").asText().equals(namespace)) {
                for (JsonNode container : one.path("containers")) {
                    if (container.path("name").asText().equals(AGENT)) {
                        return new ContainerUsage(
                                pod.name(),
                                container
                                        .path("cpu")
                                        .path("usageCoreNanoSeconds")
                                        .asLong(),
                                container.path("memory").path("rssBytes").asLong(),
                                System.nanoTime());
                    }
                }
            }
        }
        throw new CommandFailure("the kubelet of " + pod.node() + " does not measure the agent of " + pod.name());
    }

    private static JsonNode read(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException malformed) {
            throw new CommandFailure("the kubelet's summary is no JSON", malformed);
        }
    }
}

package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@code status.hang.processes} from replicas of release 0.2.0, which can exit on a field that they do not know.
 * The field is written only while all replicas are known to run one image. Thread-safe.
 */
final class MixedReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(MixedReplicas.class);
    private static final long VALID_NANOS = 10_000_000_000L;

    private volatile Optional<Answer> latest = Optional.empty();

    private record Answer(boolean alike, long atNanos) {}

    /** Removes what another replica may not be able to read. Asks the API server only if the status has such a field. */
    void protect(FailureGroupStatus status, KubernetesClient client, long nowNanos) {
        if (status.hang == null || status.hang.processes == null) {
            return;
        }
        Answer answer = latest.filter(known -> nowNanos - known.atNanos() < VALID_NANOS)
                .orElseGet(() -> new Answer(areAlike(client), nowNanos));
        latest = Optional.of(answer);
        if (!answer.alike()) {
            status.hang.processes = null;
        }
    }

    private boolean areAlike(KubernetesClient client) {
        try {
            List<Pod> replicas = client.pods()
                    .withLabel("app.kubernetes.io/name", "fusebox-operator")
                    .list()
                    .getItems();
            long images = replicas.stream()
                    .filter(pod -> !hasEnded(pod))
                    .flatMap(pod -> pod.getSpec().getContainers().stream())
                    .filter(container -> container.getName().equals("operator"))
                    .map(Container::getImage)
                    .distinct()
                    .count();
            return images == 1;
        } catch (KubernetesClientException fault) {
            if (latest.map(Answer::alike).orElse(true)) {
                LOG.warn(
                        "the operator cannot list the pods of its own namespace, so it leaves out status.hang.processes; the condition ApplicationProgressing names the ranks: {}",
                        ErrorText.line(fault));
            }
            return false;
        }
    }

    private static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
        return "Failed".equals(phase) || "Succeeded".equals(phase);
    }
}

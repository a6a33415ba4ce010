package dev.fusebox.harness.audit;

import dev.fusebox.harness.cluster.EmbeddedCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Collects the operator's actions from its construction on. Not thread-safe. */
public final class OperatorActions implements AutoCloseable {
    private final AuditLog log;
    private final PodTracker pods;

    public OperatorActions(KubernetesClient client, EmbeddedCluster cluster) {
        this.log = new AuditLog(cluster.audit());
        this.pods = new PodTracker(client);
    }

    /** Returns the actions since the last call, oldest first. */
    public List<OperatorAction> next() {
        return Stream.concat(
                        pods.restarts().stream(),
                        log.next().stream().flatMap(request -> request.action(pods::nodeOf).stream()))
                .sorted(Comparator.comparing(OperatorAction::at))
                .toList();
    }

    @Override
    public void close() {
        pods.close();
    }
}

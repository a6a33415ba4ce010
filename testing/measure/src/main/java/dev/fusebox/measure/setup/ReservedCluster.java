package dev.fusebox.measure.setup;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.ClusterLock;
import dev.fusebox.harness.command.Progress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;

/** What each measurement stands on: the embedded cluster with this checkout's images and chart. */
public record ReservedCluster(ClusterLock reservation, Path root, ClusterAccess site, Progress progress) implements AutoCloseable {

    public KubernetesClient client() {
        return site.client();
    }

    @Override
    public void close() {
        site.close();
        reservation.close();
    }
}

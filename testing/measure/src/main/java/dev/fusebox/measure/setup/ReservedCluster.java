package dev.fusebox.measure.setup;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.ClusterLock;
import dev.fusebox.harness.command.Progress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;

/** The embedded cluster with this checkout's images and chart, locked for one measurement. */
public record ReservedCluster(ClusterLock lock, Path root, ClusterAccess access, Progress progress)
        implements AutoCloseable {

    public KubernetesClient client() {
        return access.client();
    }

    @Override
    public void close() {
        access.close();
        lock.close();
    }
}

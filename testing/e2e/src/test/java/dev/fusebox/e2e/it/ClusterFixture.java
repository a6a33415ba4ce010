package dev.fusebox.e2e.it;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.observe.CpuWaits;
import java.nio.file.Path;

/** The embedded cluster with Fusebox installed. All tests share it, and JUnit closes it after the last one. */
record ClusterFixture(Path root, EmbeddedCluster cluster, ClusterAccess access, CpuWaits waits)
        implements AutoCloseable {
    @Override
    public void close() {
        waits.close();
        access.close();
    }
}

package dev.fusebox.e2e.calm;

import dev.fusebox.e2e.cluster.Reservation;
import dev.fusebox.e2e.cluster.Site;
import dev.fusebox.e2e.command.Progress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;

/** What each measurement stands on: the embedded cluster with this checkout's images and chart. */
record Ground(Reservation reservation, Path root, Site site, Progress progress) implements AutoCloseable {

    KubernetesClient client() {
        return site.client();
    }

    @Override
    public void close() {
        site.close();
        reservation.close();
    }
}

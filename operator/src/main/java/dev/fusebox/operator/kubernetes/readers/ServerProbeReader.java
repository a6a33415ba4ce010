package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.proto.v1.ServerProbe;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.Objects;
import java.util.Optional;

/** Reads a container's readiness probe, for which the agent stands in after a restart by fusebox-run. Pure. */
final class ServerProbeReader {
    private static final int MAX_STALE_SECONDS = 3_600;
    private static final int MAX_PATH_LENGTH = 1_024;

    private ServerProbeReader() {}

    static Optional<ServerProbe> read(Container container) {
        return Optional.ofNullable(container.getReadinessProbe()).map(probe -> read(probe, container));
    }

    private static ServerProbe read(Probe probe, Container container) {
        ServerProbe.Builder read = ServerProbe.newBuilder().setStaleSeconds(staleSeconds(probe));
        HTTPGetAction get = probe.getHttpGet();
        if (probe.getTcpSocket() != null) {
            read.setPort(number(probe.getTcpSocket().getPort(), container));
        } else if (get != null && !"HTTPS".equals(get.getScheme())) {
            String path = Objects.requireNonNullElse(get.getPath(), "");
            if (path.length() < MAX_PATH_LENGTH) {
                read.setPort(number(get.getPort(), container)).setPath(path.startsWith("/") ? path : "/" + path);
            }
        }
        return read.build();
    }

    /** One attempt more than the threshold covers the last one's timeout, and a kubelet that is late. */
    private static int staleSeconds(Probe probe) {
        return (int) Math.min(MAX_STALE_SECONDS, (1 + ProbeTimes.attempts(probe)) * ProbeTimes.attemptSeconds(probe));
    }

    private static int number(IntOrString port, Container container) {
        return Optional.ofNullable(port.getIntVal())
                .or(() -> container.getPorts().stream()
                        .filter(named -> port.getStrVal().equals(named.getName()))
                        .map(ContainerPort::getContainerPort)
                        .findFirst())
                .orElse(0);
    }
}

package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.Poll;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An etcd and an API server on loopback, without nodes. The embedded cluster's module {@code standalone} runs them. */
public final class ControlPlane implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int REQUEST_MILLISECONDS = 30_000;

    private final Daemon supervisor;
    private final Config admin;

    /**
     * Starts both and waits until they are ready.
     *
     * @param root the checkout
     * @param work the folder for data, keys and logs
     */
    public ControlPlane(Path root, Path work) {
        supervisor = Daemon.start(
                "the control plane",
                List.of("python3", "-B", "-m", "embedded.standalone"),
                Map.of("PYTHONPATH", root.resolve("testing/cluster").toString(), "FUSEBOX_STATE", work.toString()),
                work.resolve("control-plane.log"),
                Optional.empty());
        Path kubeconfig = work.resolve("admin.kubeconfig");
        try {
            Poll.until("ready: the API server", START_TIMEOUT, POLL, () -> {
                supervisor.mustRun();
                return Files.exists(kubeconfig);
            });
        } catch (RuntimeException failure) {
            supervisor.close();
            throw failure;
        }
        admin = new ConfigBuilder(Config.fromKubeconfig(kubeconfig.toFile()))
                .withRequestTimeout(REQUEST_MILLISECONDS)
                .build();
    }

    /** Returns a client with full permissions. */
    public KubernetesClient client() {
        return new KubernetesClientBuilder().withConfig(admin).build();
    }

    public URI url() {
        return URI.create(admin.getMasterUrl());
    }

    /** Returns a kubeconfig that authenticates with the given token, at the API server or a proxy of it. */
    String kubeconfig(URI server, String token) {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: swarm, cluster: {server: "%s", certificate-authority-data: "%s"}}]
                users: [{name: operator, user: {token: "%s"}}]
                contexts: [{name: swarm, context: {cluster: swarm, user: operator}}]
                current-context: swarm
                """.formatted(server, admin.getCaCertData(), token);
    }

    /** Returns the CPU time of the API server and etcd so far. */
    public long cpuNanos() {
        return ProcessHandle.of(supervisor.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .mapToLong(process -> Proc.cpuNanos(process.pid()))
                .sum();
    }

    @Override
    public void close() {
        supervisor.close();
    }
}

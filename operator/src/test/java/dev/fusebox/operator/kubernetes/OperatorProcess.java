package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The real operator in a process of its own, as the only replica, watching one namespace. */
public final class OperatorProcess implements AutoCloseable {
    private static final int PROBE_MILLISECONDS = 60_000;

    private final Path log = Files.createTempFile("fusebox-operator", ".log");
    private final int probesPort;
    private final Process process;

    /** Starts the operator. */
    public OperatorProcess(Path kubeconfig, String namespace) throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            probesPort = free.getLocalPort();
        }
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.fusebox.operator.Main",
                "--insecure",
                "--no-leader-election",
                "--agents-port=0",
                "--metrics-port=0",
                "--probes-port=" + probesPort,
                "--watch-namespaces=" + namespace);
        // The client would prefer these variables, which a CI job in a pod has, to the file.
        builder.environment().keySet().removeIf(name -> name.startsWith("KUBERNETES_"));
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        builder.environment().put("POD_NAMESPACE", namespace);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Waits for the condition, and fails at once if the operator ends. */
    public void eventually(String what, Callable<Boolean> condition) {
        EmbeddedCluster.eventually(what, () -> {
            assertThat(process.isAlive()).as("the operator runs").isTrue();
            return condition.call();
        });
    }

    /** Waits until the log has that text. */
    public void awaitLog(String text) {
        eventually("the log says: " + text, () -> Files.readString(log).contains(text));
    }

    /** Waits until both probes pass. */
    public void awaitReadyAndHealthy() {
        eventually("/readyz and /healthz succeed", () -> succeeds("/readyz") && succeeds("/healthz"));
    }

    private boolean succeeds(String path) throws IOException {
        HttpURLConnection probe = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + probesPort + path).toURL().openConnection();
        probe.setReadTimeout(PROBE_MILLISECONDS);
        try {
            return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (ConnectException notListeningYet) {
            return false;
        } finally {
            probe.disconnect();
        }
    }

    /** Ends the operator, and copies its log to the test's output. */
    @Override
    public void close() throws IOException {
        process.destroyForcibly();
        EmbeddedCluster.eventually("the operator has ended", () -> !process.isAlive());
        System.out.print(Files.readString(log));
        Files.delete(log);
    }
}

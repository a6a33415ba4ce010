package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Two packaged agents that form a group, on free loopback ports. */
final class RealAgents implements AutoCloseable {
    private static final Path LAUNCHER = Path.of("../../agent/target/fusebox-agent/bin/fusebox-agent");

    private final Path folder = Files.createTempDirectory("fusebox-client");
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, Process> agents = new HashMap<>();

    RealAgents() throws IOException {
        // The sockets stay open until all ports are chosen, so that the ports differ.
        try (ServerSocket peerA = onFreePort();
                ServerSocket peerB = onFreePort();
                ServerSocket localA = onFreePort();
                ServerSocket localB = onFreePort()) {
            // No test here needs the detector, and a busy machine must not trigger it.
            String roster = """
                {"group": "lab/pair", "epoch": 1,
                 "detection": {"detector": "HeartbeatDeadline", "timeoutMilliseconds": 30000},
                 "members": [
                  {"id": "a", "address": "127.0.0.1:%s", "node": "n1"},
                  {"id": "b", "address": "127.0.0.1:%s", "node": "n2"}]}
                """.formatted(peerA.getLocalPort(), peerB.getLocalPort());
            Files.writeString(folder.resolve("roster.json"), roster);
            ports.put("a", localA.getLocalPort());
            ports.put("b", localB.getLocalPort());
        }
        start("a");
        start("b");
    }

    private static ServerSocket onFreePort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    static boolean areBuilt() {
        return Files.isExecutable(LAUNCHER);
    }

    void start(String id) throws IOException {
        // Other load on this machine must not affect the test.
        ProcessBuilder builder = new ProcessBuilder(
                "nice",
                "-n",
                "-20",
                LAUNCHER.toString(),
                "--roster",
                folder.resolve("roster.json").toString(),
                "--self",
                id,
                "--insecure",
                "--local-port",
                "" + ports.get(id),
                "--health-port",
                "0",
                "--state-dir",
                folder.resolve(id).toString());
        agents.put(id, builder.redirectErrorStream(true).redirectOutput(log(id)).start());
    }

    void kill(String id) throws InterruptedException {
        Process agent = Objects.requireNonNull(agents.get(id)).destroyForcibly();
        assertThat(agent.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }

    /** Returns a client for one of the agents. */
    Agent beside(String id) {
        return new Agent("http://127.0.0.1:" + ports.get(id), Duration.ofSeconds(30));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        for (Process agent : agents.values()) {
            agent.destroyForcibly().waitFor(30, TimeUnit.SECONDS);
        }
        try (var files = Files.walk(folder)) {
            files.sorted(java.util.Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }

    private java.io.File log(String id) {
        return folder.resolve(id + ".log").toFile();
    }
}

package dev.fusebox.client;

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

/** Two packaged agents that form a group, on loopback addresses that no other test uses. */
final class RealAgents implements AutoCloseable {
    private static final Path LAUNCHER = Path.of("../../agent/target/fusebox-agent/bin/fusebox-agent");

    private final Path folder = Files.createTempDirectory("fusebox-client");
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, Process> agents = new HashMap<>();

    RealAgents() throws IOException {
        long pid = ProcessHandle.current().pid();
        String own = pid / 250 % 250 + "." + (pid % 250 + 1);
        Files.writeString(folder.resolve("roster.json"), """
            {"group": "lab/pair", "epoch": 1, "members": [
              {"id": "a", "address": "127.80.%s:17946", "node": "n1"},
              {"id": "b", "address": "127.81.%s:17946", "node": "n2"}]}
            """.formatted(own, own));
        for (String id : new String[] {"a", "b"}) {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.put(id, free.getLocalPort());
            }
            start(id);
        }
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
        Objects.requireNonNull(agents.get(id)).destroyForcibly().waitFor();
    }

    /** Returns a client for one of the agents. */
    Agent beside(String id) {
        return new Agent("http://127.0.0.1:" + ports.get(id), Duration.ofSeconds(10));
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

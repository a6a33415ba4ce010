package dev.fusebox.demo.group;

import dev.fusebox.demo.network.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real agent as a child process, which never outlives the demo. */
final class AgentProcess {
    /** Runs its arguments, and kills them when its input closes. That happens even if the demo gets SIGKILL. */
    private static final String UNTIL_INPUT_CLOSES =
            "exec 3<&0; (trap '' HUP TERM; read -r line <&3; kill -KILL $$ 2>/dev/null) & exec \"$@\"";

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final int localPort = Loopback.reservePort();
    private final int healthPort = Loopback.reservePort();
    private final Path log;
    private final Process process;

    AgentProcess(Path program, Path folder, PodIdentity pod, String operator) throws IOException {
        log = Files.createDirectories(folder).resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                UNTIL_INPUT_CLOSES,
                "sh",
                program.toString(),
                "--operator=" + operator,
                "--insecure",
                "--local-prestop",
                "--peer-port=" + Loopback.reservePort(),
                "--local-port=" + localPort,
                "--health-port=" + healthPort,
                "--state-dir=" + folder.resolve("state"),
                "--files-dir=" + folder.resolve("files"));
        builder.environment()
                .putAll(Map.of(
                        "FUSEBOX_POD_UID", pod.uid(),
                        "FUSEBOX_POD_NAME", pod.name(),
                        "FUSEBOX_NAMESPACE", Manifests.NAMESPACE,
                        "FUSEBOX_NODE", pod.node(),
                        "FUSEBOX_POD_IP", Loopback.IP));
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    int localPort() {
        return localPort;
    }

    int healthPort() {
        return healthPort;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns whether the agent has ended with an error, and not by a signal. */
    boolean hasFailedByItself() {
        return !process.isAlive() && process.exitValue() > 0 && process.exitValue() < 128;
    }

    void onExit(Runnable action) {
        var unused = process.onExit().thenRun(action);
    }

    String lastLogLine() throws IOException {
        List<String> lines = Files.readAllLines(log);
        return lines.isEmpty() ? "it logged nothing" : lines.getLast();
    }

    /** Sends SIGKILL, which also ends a frozen process, and waits for the end. */
    void kill() {
        await(process.destroyForcibly());
    }

    /** Sends a signal, such as {@code STOP}. */
    void signal(String name) throws IOException {
        if (process.isAlive()) {
            await(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start());
        }
    }

    private static void await(Process ending) {
        ending.onExit()
                .completeOnTimeout(ending, DEADLINE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}

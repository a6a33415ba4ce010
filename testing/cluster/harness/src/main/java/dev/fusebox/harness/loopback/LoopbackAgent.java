package dev.fusebox.harness.loopback;

import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One agent's process. It appends its events to {@code FOLDER/ID.events} and its log to {@code FOLDER/ID.log}. */
public final class LoopbackAgent {
    private static final int HEALTH_PORT = 17_118;
    private static final Duration END = Duration.ofSeconds(10);

    private final LoopbackMember member;
    private final Path events;
    private final Path log;
    private final Process process;

    private LoopbackAgent(LoopbackMember member, Path events, Path log, Process process) {
        this.member = member;
        this.events = events;
        this.log = log;
        this.process = process;
    }

    /**
     * Starts the agent.
     *
     * @param home the folder with {@code bin/fusebox-agent}
     * @param state the agent's state folder
     */
    static LoopbackAgent start(Path home, LoopbackMember member, Path folder, Path roster, Path state) {
        Path events = folder.resolve(member.id() + ".events");
        Path log = folder.resolve(member.id() + ".log");
        List<String> words = List.of(
                home.resolve("bin/fusebox-agent").toString(),
                "--roster=" + roster,
                "--self=" + member.id(),
                "--insecure",
                "--events",
                "--state-dir=" + state,
                "--local-port=0",
                "--health-port=" + HEALTH_PORT);
        try {
            Process process = new ProcessBuilder(words)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(events.toFile()))
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            process.getOutputStream().close();
            return new LoopbackAgent(member, events, log, process);
        } catch (IOException failure) {
            throw new CommandFailure(
                    "the agent of " + member.id() + " does not start: " + failure.getMessage(), failure);
        }
    }

    public LoopbackMember member() {
        return member;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** Stops the agent as a kubelet does: the preStop hook, which makes it leave, and then SIGTERM. */
    public void leave() {
        String hook = "http://" + member.address() + ":" + HEALTH_PORT + "/prestop";
        new Command(List.of("curl", "--silent", "--show-error", "--fail", "--max-time", "5", hook), Map.of()).run(END);
        process.destroy();
        awaitEnd();
    }

    /** Returns the log lines that contain the text. */
    public List<String> logged(String text) {
        return lines(log, text);
    }

    /** Returns the events that contain the text, such as {@code " BURN "}. */
    public List<String> eventsWith(String text) {
        return lines(events, text);
    }

    private void awaitEnd() {
        try {
            if (!process.waitFor(END.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> lines(Path file, String text) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(text))
                    .toList();
        } catch (IOException unreadable) {
            throw new CommandFailure(file + ": " + unreadable.getMessage(), unreadable);
        }
    }
}

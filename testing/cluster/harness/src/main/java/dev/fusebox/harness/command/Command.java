package dev.fusebox.harness.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * An external command.
 *
 * @param words the program and its arguments
 * @param environment variables that are added to this process's own
 */
public record Command(List<String> words, Map<String, String> environment) {
    public Command {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    /** The exit code and the output of a command. */
    public record Result(int status, String output, String errors) {
        public boolean succeeded() {
            return status == 0;
        }
    }

    /**
     * Runs the command and returns its standard output.
     *
     * @throws CommandFailure with the last line of its output if it fails or times out
     */
    public String run(Duration deadline) {
        Result result = end(deadline);
        if (!result.succeeded()) {
            throw new CommandFailure(shown() + ": " + lastLine(result));
        }
        return result.output();
    }

    /**
     * Runs the command and returns its result, whatever the exit code.
     *
     * @throws CommandFailure if it cannot be started, or times out and is killed
     */
    public Result end(Duration deadline) {
        return end(builder(), deadline);
    }

    private Result end(ProcessBuilder builder, Duration deadline) {
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            CompletableFuture<String> output = readAsync(process.getInputStream(), deadline);
            CompletableFuture<String> errors = readAsync(process.getErrorStream(), deadline);
            waitFor(process, deadline);
            return new Result(process.exitValue(), output.join(), errors.join());
        } catch (IOException failure) {
            throw new CommandFailure(shown() + ": " + failure.getMessage(), failure);
        }
    }

    /**
     * Runs the command with this process's standard error, so that its progress is visible.
     *
     * @throws CommandFailure if it fails or times out
     */
    public String runWithProgress(Duration deadline) {
        Result result = end(builder().redirectError(ProcessBuilder.Redirect.INHERIT), deadline);
        if (!result.succeeded()) {
            throw new CommandFailure(shown() + ": ended with status " + result.status());
        }
        return result.output();
    }

    /** Starts the command with all its output going to a file. The caller must end the process. */
    public Process start(Path output) throws IOException {
        return builder()
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private ProcessBuilder builder() {
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().putAll(environment);
        return builder;
    }

    private void waitFor(Process process, Duration deadline) {
        try {
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new CommandFailure(shown() + ": not done after " + deadline.toSeconds() + " s");
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new CommandFailure(shown() + ": interrupted", interrupted);
        }
    }

    /** The read has a deadline of its own, because a child of the command can keep the pipe open. */
    private static CompletableFuture<String> readAsync(InputStream stream, Duration deadline) {
        return CompletableFuture.supplyAsync(() -> all(stream), Thread::startVirtualThread)
                .orTimeout(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private String shown() {
        return String.join(" ", words);
    }

    private static String all(InputStream stream) {
        try (stream) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String lastLine(Result result) {
        String text = result.errors().isBlank() ? result.output() : result.errors();
        List<String> lines = text.strip().lines().toList();
        return lines.isEmpty() ? "ended with status " + result.status() : lines.getLast();
    }
}

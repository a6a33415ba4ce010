package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A background process that dies with this process. Start it on the main thread: the kernel kills it when the starting
 * thread ends.
 */
final class Daemon implements AutoCloseable {
    private static final List<String> KILLED_WITH_PARENT = List.of("setpriv", "--pdeathsig", "KILL", "--");
    private static final String JOIN =
            "for door in $JOIN; do echo 0 >\"$door\" || exit 1; done; unset JOIN; exec \"$@\"";
    private static final int TERM_SECONDS = 20;
    private static final int LOG_LINES_SHOWN = 30;

    private final String name;
    private final Path log;
    private final Process process;
    private final Optional<Cgroup> cgroup;

    private Daemon(String name, Path log, Process process, Optional<Cgroup> cgroup) {
        this.name = name;
        this.log = log;
        this.process = process;
        this.cgroup = cgroup;
    }

    /**
     * Starts the process.
     *
     * @param log the file for its output
     * @param cgroup the cgroup that it joins before the program starts
     */
    static Daemon start(
            String name, List<String> words, Map<String, String> environment, Path log, Optional<Cgroup> cgroup) {
        List<String> all = new ArrayList<>(KILLED_WITH_PARENT);
        List<String> joinFiles = cgroup.map(
                        c -> c.joinFiles().stream().map(Path::toString).toList())
                .orElse(List.of());
        all.addAll(List.of("sh", "-c", JOIN, name));
        all.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(all)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        builder.environment().put("JOIN", String.join(" ", joinFiles));
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            return new Daemon(name, log, process, cgroup);
        } catch (IOException failure) {
            throw new CommandFailure(name + " does not start: " + failure.getMessage(), failure);
        }
    }

    boolean runs() {
        return process.isAlive();
    }

    /** Fails with the end of its log if it has ended. */
    void mustRun() {
        if (!runs()) {
            throw new CommandFailure(name + " ended with status " + process.exitValue() + ". " + endOfLog());
        }
    }

    long pid() {
        return process.pid();
    }

    Optional<Cgroup> cgroup() {
        return cgroup;
    }

    /** Sends SIGTERM, and does not wait. */
    void terminate() {
        process.destroy();
    }

    /** Sends SIGKILL, and does not wait. */
    void kill() {
        process.destroyForcibly();
    }

    @Override
    public void close() {
        process.destroy();
        if (!endsInTime()) {
            process.destroyForcibly();
            endsInTime();
        }
        cgroup.ifPresent(Cgroup::close);
    }

    /** Waits even if this thread was interrupted, because an interrupt triggers the clean-up. */
    private boolean endsInTime() {
        boolean interrupted = Thread.interrupted();
        try {
            return process.waitFor(TERM_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException hurry) {
            interrupted = true;
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    String endOfLog() {
        try {
            List<String> lines = Files.readAllLines(log);
            return "The end of " + log.getFileName() + ":\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()));
        } catch (IOException unreadable) {
            return "The log " + log + " cannot be read.";
        }
    }
}

package dev.fusebox.load;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** What the commands share: some options, exit codes, progress lines, and the folder for data and logs. */
final class Launch {
    /**
     * Silenced, because each of a thousand agents logs when it attaches. This reference keeps the logger, and so its
     * level, from being garbage-collected.
     */
    private static final Logger AGENT_LOG = Logger.getLogger("dev.fusebox.agent");

    private static final long CLEAN_UP_SECONDS = 60;

    private final long begunNanos = System.nanoTime();

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", description = "of everything that is drawn (1)")
    private long seed;

    @Option(
            names = "--operator",
            paramLabel = "DIR",
            description = "run the built operator of another checkout. --release NAME, as the first option,"
                    + " builds an earlier release and runs its operator")
    private Optional<Path> operator = Optional.empty();

    @Option(
            names = "--keep",
            paramLabel = "DIR",
            description = "keep logs and data in this folder, which must not exist")
    private Optional<Path> keep = Optional.empty();

    @Option(names = "--root", required = true, hidden = true)
    private Path root = Path.of("");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this")
    private boolean help;

    /** Runs the command, and exits with its exit code. */
    static void execute(Callable<Integer> command, String[] arguments) {
        AGENT_LOG.setLevel(Level.OFF);
        CommandLine line = new CommandLine(command);
        String name = line.getCommandName();
        line.setParameterExceptionHandler((wrong, words) -> {
            System.err.println(name + ": " + wrong.getMessage() + "; see " + name + " --help");
            return CommandLine.ExitCode.USAGE;
        });
        line.setExecutionExceptionHandler((failure, failed, result) -> {
            if (failure instanceof CommandFailure || failure instanceof IllegalArgumentException) {
                System.err.println(name + ": " + failure.getMessage());
            } else {
                failure.printStackTrace();
            }
            return 3;
        });
        System.exit(line.execute(arguments));
    }

    long seed() {
        return seed;
    }

    Path root() {
        return root;
    }

    /** Returns the checkout whose operator runs. */
    Path operator() {
        return operator.orElse(root).toAbsolutePath();
    }

    void say(String text) {
        System.err.printf("[%5d s] %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos), text);
    }

    /** Runs with the folder of {@code --keep}, or with one that is removed at the end. A signal interrupts the run. */
    <T> T inFolder(Function<Path, T> run) {
        CountDownLatch ended = new CountDownLatch(1);
        cleanUpWhenInterrupted(ended);
        try {
            if (keep.isPresent()) {
                return run.apply(Files.createDirectory(keep.get().toAbsolutePath()));
            }
            Path work = Files.createTempDirectory("fusebox-swarm-");
            try {
                return run.apply(work);
            } finally {
                remove(work);
            }
        } catch (IOException failure) {
            throw new CommandFailure("the folder for data and logs: " + failure, failure);
        } finally {
            ended.countDown();
        }
    }

    /** Installs a shutdown hook that triggers the normal clean-up. */
    private static void cleanUpWhenInterrupted(CountDownLatch ended) {
        Thread runner = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            runner.interrupt();
            try {
                if (!ended.await(CLEAN_UP_SECONDS, TimeUnit.SECONDS)) {
                    System.err.println("./fusebox measure: not everything was cleaned up");
                }
            } catch (InterruptedException hurry) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private static void remove(Path folder) {
        try (Stream<Path> below = Files.walk(folder)) {
            for (Path path : below.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException busy) {
            throw new UncheckedIOException("left behind: " + folder, busy);
        }
    }
}

package dev.fusebox.agent;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.restart.RestartController;
import java.io.IOException;
import java.io.OutputStream;

/** The agent's entry point. */
public final class Main {
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_FAILED = 1;

    /** Set by {@code fusebox-run --members}, whose agent ignores signals: a scheduler may send one to every process. */
    private static final String STOP_AT_END_OF_INPUT = "FUSEBOX_STOP_AT_END_OF_INPUT";

    private Main() {}

    /**
     * Runs the agent. Exits with 2 on a usage error, 1 if the agent cannot start, 0 on a termination signal, and
     * {@link RestartController#EXIT_CODE} to have the pod's containers restarted. In the image, {@code run/cmd/respawn}
     * starts the agent again after any other code.
     */
    public static void main(String[] arguments) {
        AgentOptions options;
        boolean printEndpoint;
        try {
            CommandLineArguments known = new CommandLineArguments(arguments);
            if (known.printHelpOrVersion(System.out)) {
                return;
            }
            options = new AgentOptionsParser(known).options(System.getenv());
            printEndpoint = known.has("print-endpoint");
        } catch (UsageException wrong) {
            exit(EXIT_USAGE, firstLine(wrong));
            return;
        } catch (IOException cannot) {
            exit(EXIT_FAILED, firstLine(cannot));
            return;
        }
        AgentCounters counts = new AgentCounters();
        BackgroundWriter log = new BackgroundWriter("fusebox-log", counts);
        BackgroundWriter files = new BackgroundWriter("fusebox-files", counts);
        AsyncLogHandler.install(System.err, log);
        // Install before the agent reports healthy: the application's command may start with fusebox-run.
        FuseboxRunInstaller.bundled().ifPresent(program -> options.filesFolder().ifPresent(program::installInto));
        try {
            Agent agent = Agent.start(options, counts, files, () -> exit(RestartController.EXIT_CODE, files, log));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(agent, files, log), "fusebox-end"));
            if (printEndpoint) {
                System.out.println(agent.endpoint());
            }
            if (System.getenv(STOP_AT_END_OF_INPUT) != null) {
                System.in.transferTo(OutputStream.nullOutputStream());
                end(agent, files, log);
            }
        } catch (IOException cannot) {
            exit(EXIT_FAILED, firstLine(cannot));
        }
    }

    /** Handles a termination signal: shuts down gracefully, then exits with 0. */
    private static void end(Agent agent, BackgroundWriter files, BackgroundWriter log) {
        agent.terminate();
        exit(0, files, log);
    }

    /**
     * Exits once messages are sent and state is saved. Waits only briefly for a slow disk, because the kubelet may not
     * stop the application before this process has ended.
     */
    private static void exit(int status, BackgroundWriter files, BackgroundWriter log) {
        files.finish(100);
        log.finish(100);
        System.out.flush();
        Runtime.getRuntime().halt(status);
    }

    private static void exit(int status, String reason) {
        System.err.println("fusebox-agent: " + reason);
        Runtime.getRuntime().halt(status);
    }

    private static String firstLine(Exception reason) {
        return String.valueOf(reason.getMessage()).lines().findFirst().orElse("failed");
    }
}

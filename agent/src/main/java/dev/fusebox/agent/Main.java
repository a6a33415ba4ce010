package dev.fusebox.agent;

import dev.fusebox.agent.count.Counts;
import dev.fusebox.agent.restart.RestartController;
import java.io.IOException;

/** Where the program begins. */
public final class Main {
    private static final int EXIT_USAGE = 2;
    private static final int EXIT_FAILED = 1;

    private Main() {}

    /**
     * Exits with 2 if it was called wrongly, 1 if it cannot work here, 0 when it is told to end, and {@link RestartController#EXIT_CODE} to have
     * its pod's containers restarted.
     */
    public static void main(String[] arguments) {
        AgentOptions options;
        try {
            Arguments known = new Arguments(arguments);
            if (known.printHelpOrVersion(System.out)) {
                return;
            }
            options = new AgentOptionsParser(known).options(System.getenv());
        } catch (UsageException wrong) {
            exit(EXIT_USAGE, firstLine(wrong));
            return;
        } catch (IOException cannot) {
            exit(EXIT_FAILED, firstLine(cannot));
            return;
        }
        Counts counts = new Counts();
        BackgroundWriter log = new BackgroundWriter("fusebox-log", counts);
        BackgroundWriter files = new BackgroundWriter("fusebox-files", counts);
        AsyncLogHandler.install(System.err, log);
        // Before anybody is told that this agent is up: the application may begin with it.
        FuseboxRunInstaller.bundled().ifPresent(program -> options.filesFolder().ifPresent(program::installInto));
        try {
            Agent agent = Agent.start(options, counts, files, () -> exit(RestartController.EXIT_CODE, files, log));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(agent, files, log), "fusebox-end"));
        } catch (IOException cannot) {
            exit(EXIT_FAILED, firstLine(cannot));
        }
    }

    /** Told to terminate: say what must be said, then exit with 0 as one who did as it was told. */
    private static void end(Agent agent, BackgroundWriter files, BackgroundWriter log) {
        agent.terminate();
        exit(0, files, log);
    }

    /** All is said and kept. What the disk is slow with waits no longer: the kubelet may stop the application only now. */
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

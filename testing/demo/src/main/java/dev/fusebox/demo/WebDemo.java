package dev.fusebox.demo;

import dev.fusebox.demo.group.FaultRunner;
import dev.fusebox.demo.group.LocalGroup;
import dev.fusebox.demo.web.PageServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the group and the page's server, prints the page's address, and runs until it is interrupted. */
@Command(
        name = "./fusebox demo",
        sortOptions = false,
        description =
                "Serves the dashboard for six agents on this machine, with buttons that kill, freeze, cut off, hang and heal members. Ctrl-C ends it.")
public final class WebDemo {
    @Option(names = "--web", required = true, description = "show the demo in a browser")
    boolean web;

    @Option(names = "--port", paramLabel = "N", description = "the page's port on 127.0.0.1 (any free one)")
    int port;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this text")
    boolean help;

    @Option(names = "--root", hidden = true)
    Path root = Path.of("");

    private WebDemo() {}

    public static void main(String[] arguments) throws InterruptedException {
        WebDemo demo = new WebDemo();
        CommandLine command = new CommandLine(demo);
        try {
            command.parseArgs(arguments);
            if (demo.port < 0 || demo.port > 65_535) {
                throw new CommandLine.ParameterException(command, "--port must be 0 to 65535, not " + demo.port);
            }
            if (demo.help) {
                command.usage(System.out);
            } else {
                demo.run();
            }
        } catch (CommandLine.ParameterException wrong) {
            exit(2, wrong.getMessage() + "; see ./fusebox demo --web --help");
        } catch (IOException | UncheckedIOException failure) {
            exit(1, String.valueOf(failure.getMessage()));
        }
    }

    private void run() throws IOException, InterruptedException {
        try (LocalGroup group = new LocalGroup(root.resolve("agent/target/fusebox-agent/bin/fusebox-agent"))) {
            FaultRunner faults = new FaultRunner(group);
            PageServer server = new PageServer(port, root.resolve("plugin/page/static"), group, faults);
            // The server stops first, because a page would otherwise show the agents' end as a failure.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                server.stop();
                group.close();
            }));
            System.err.println(
                    "Six agents are starting. Open this address, and break one of them. Ctrl-C ends the demo.");
            System.out.println(server.url());
            faults.run();
        }
    }

    private static void exit(int code, String reason) {
        System.err.println("./fusebox demo: " + reason);
        System.exit(code);
    }
}

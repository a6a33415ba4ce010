package dev.fusebox.agent;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;
import org.apache.commons.cli.help.HelpFormatter;
import org.apache.commons.cli.help.TextHelpAppendable;

/** The parsed command line. Rejects unknown and repeated options; {@link AgentOptionsParser} interprets the values. */
final class CommandLineArguments {
    private static final int HELP_WIDTH = 100;
    private static final String SEE_HELP = " (see --help)";

    /** Asks for what the agent always does. Workloads that were patched or injected under 0.6.0 can still pass it. */
    private static final String WITHOUT_EFFECT = "--require-client-header";

    private static final Options OPTIONS = new Options()
            .addOption(withValue("operator", "HOST:PORT", "Get rosters from the operator."))
            .addOption(withValue("roster", "FILE", "Read the roster from a JSON file, and follow its changes."))
            .addOption(withValue("self", "ID", "With --roster: the id of this member in the roster."))
            .addOption(flag(
                    "insecure", "Use plain text and accept any peer. Otherwise two members with certificates use TLS."))
            .addOption(
                    withValue(
                            "identity-dir",
                            "DIR",
                            "With --operator: folder with the pod's token and the CA certificates. Default: /var/run/secrets/fusebox.dev."))
            .addOption(withValue("tls", "DIR", "With --roster: folder with this member's tls.key, tls.crt and ca.crt."))
            .addOption(flag("events", "Print \"EV <nanoTime> <event> <member>\" for member changes and burns."))
            .addOption(flag(
                    "restart-in-place",
                    "Allow restarts in place. The pod needs a rule that restarts all its containers when this agent"
                            + " exits with 88."))
            .addOption(flag(
                    "local-prestop",
                    "The pod's preStop hook runs \"fusebox-run --prestop\". Ignore /prestop on the health port, which any"
                            + " pod can reach."))
            .addOption(withValue(
                    "state-dir",
                    "DIR",
                    "Private folder for state. Default: /var/lib/fusebox with --operator, else none is kept."))
            .addOption(withValue(
                    "files-dir",
                    "DIR",
                    "Folder that shows the group as files. Default: /var/run/fusebox with --operator, else none."))
            .addOption(withValue(
                    "peer-port",
                    "PORT",
                    "Port for other agents. Default: this member's port in the roster file, or 7946."))
            .addOption(withValue("local-port", "PORT", "Port for the application, on 127.0.0.1. Default: 7117."))
            .addOption(flag(
                    "print-endpoint", "Print the local API's address once it listens. Useful with --local-port 0."))
            .addOption(withValue(
                    "health-port", "PORT", "Port for health and metrics. Default: 7118. With --roster, 0 opens none."))
            .addOption(new Option("h", "help", false, "Show this help message and exit."))
            .addOption(new Option("V", "version", false, "Print version information and exit."));

    private static final String PURPOSE =
            "Watches the members of a group together with their agents, and notifies the application at once"
                    + " when one fails.";

    private static final String EXAMPLES = """

        Outside Kubernetes:  fusebox-agent --roster FILE --self ID --insecure --events
        In Kubernetes:       fusebox-agent --operator HOST:PORT
                             reads FUSEBOX_POD_UID, _POD_NAME, _NAMESPACE, _NODE and _POD_IP (downward API)
        """;

    private final CommandLine line;

    CommandLineArguments(String... arguments) throws UsageException {
        String[] effective = Arrays.stream(arguments)
                .filter(argument -> !argument.equals(WITHOUT_EFFECT))
                .toArray(String[]::new);
        try {
            line = DefaultParser.builder()
                    .setAllowPartialMatching(false)
                    .setStripLeadingAndTrailingQuotes(false)
                    .get()
                    .parse(OPTIONS, effective);
        } catch (ParseException wrong) {
            throw new UsageException(wrong.getMessage() + SEE_HELP);
        }
        if (!line.getArgList().isEmpty()) {
            throw new UsageException("Unmatched argument: " + line.getArgList().get(0) + SEE_HELP);
        }
        Set<String> seen = new HashSet<>();
        for (Option option : line.getOptions()) {
            if (!seen.add(option.getLongOpt())) {
                throw new UsageException("--" + option.getLongOpt() + " should be given only once" + SEE_HELP);
            }
        }
    }

    /** Prints the help or the version if requested. Returns whether it printed anything. */
    boolean printHelpOrVersion(PrintStream out) throws IOException {
        if (has("help")) {
            TextHelpAppendable text = new TextHelpAppendable(out);
            text.setMaxWidth(HELP_WIDTH);
            HelpFormatter help = HelpFormatter.builder()
                    .setHelpAppendable(text)
                    .setShowSince(false)
                    .get();
            help.setSyntaxPrefix("Usage:");
            help.printHelp("fusebox-agent [OPTION]...", PURPOSE, OPTIONS, "", false);
            out.print(EXAMPLES);
            return true;
        }
        if (has("version")) {
            out.println("fusebox-agent " + Version.current());
            return true;
        }
        return false;
    }

    boolean has(String option) {
        return line.hasOption(option);
    }

    Optional<String> value(String option) {
        return Optional.ofNullable(line.getOptionValue(option));
    }

    private static Option flag(String name, String description) {
        return new Option(null, name, false, description);
    }

    private static Option withValue(String name, String value, String description) {
        Option option = new Option(null, name, true, description);
        option.setArgName(value);
        return option;
    }
}

package dev.fusebox.measure.falsealarms;

import dev.fusebox.harness.command.CommandLines;
import picocli.CommandLine.Command;

/** The command line of {@code ./fusebox measure calm}. */
@Command(
        name = "./fusebox measure calm",
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {BusyCommand.class, StartsCommand.class, LateCommand.class, LeaderCommand.class},
        description = "Measures what healthy groups go through unharmed. COMMAND --help lists the options of each.")
public final class FalseAlarms {

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new FalseAlarms(), arguments));
    }
}

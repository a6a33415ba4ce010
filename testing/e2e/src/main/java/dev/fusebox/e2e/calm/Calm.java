package dev.fusebox.e2e.calm;

import dev.fusebox.e2e.command.CommandLines;
import picocli.CommandLine.Command;

/** The command line of {@code ./fusebox measure calm}. */
@Command(
        name = "./fusebox measure calm",
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {BusyCommand.class, StartsCommand.class, LateCommand.class, LifeCommand.class, LeaderCommand.class
        },
        description = "Measures what healthy groups go through unharmed. COMMAND --help lists the options of each.")
public final class Calm {

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new Calm(), arguments));
    }
}

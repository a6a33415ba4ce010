package dev.fusebox.e2e.calm;

import dev.fusebox.e2e.command.CommandLines;
import java.util.Arrays;
import picocli.CommandLine.Command;

/** The command line of {@code ./fusebox measure calm} and {@code ./fusebox measure life}. */
@Command(
        name = "./fusebox measure calm",
        sortOptions = false,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {BusyCommand.class, StartsCommand.class, LateCommand.class, LeaderCommand.class},
        description = "Measures what healthy groups go through unharmed. COMMAND --help lists the options of each.")
public final class Calm {

    public static void main(String[] arguments) {
        boolean life = arguments.length > 0 && arguments[0].equals("life");
        System.exit(
                life
                        ? CommandLines.run(new LifeCommand(), Arrays.copyOfRange(arguments, 1, arguments.length))
                        : CommandLines.run(new Calm(), arguments));
    }
}

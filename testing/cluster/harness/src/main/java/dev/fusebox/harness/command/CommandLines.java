package dev.fusebox.harness.command;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Runs a picocli program. An expected failure prints one line, and only a defect prints a stack trace. */
public final class CommandLines {
    private CommandLines() {}

    /**
     * Runs the program. It and its subcommands get the option {@code --help}.
     *
     * @param program annotated for picocli
     * @return the exit code
     */
    public static int run(Object program, String... arguments) {
        CommandLine line = new CommandLine(program);
        String name = line.getCommandName();
        line.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .scopeType(CommandLine.ScopeType.INHERIT)
                        .description("print this")
                        .build());
        return line.setParameterExceptionHandler((wrong, words) -> {
                    System.err.println(name + ": " + wrong.getMessage() + "; see " + name + " --help");
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, command, result) -> {
                    if (failure instanceof CommandFailure) {
                        System.err.println(name + ": " + failure.getMessage());
                    } else {
                        failure.printStackTrace();
                    }
                    return CommandLine.ExitCode.SOFTWARE;
                })
                .execute(arguments);
    }

    /** Refuses an option's value that is out of range. */
    public static void within(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new CommandFailure(option + ": " + value + " is not from " + min + " to " + max);
        }
    }
}

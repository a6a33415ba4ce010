package dev.fusebox.compat;

import dev.fusebox.harness.command.CommandLines;
import dev.fusebox.harness.command.Progress;
import dev.fusebox.harness.loopback.LoopbackGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code testing/compat/run}. */
@Command(
        name = "testing/compat/run",
        customSynopsis = "testing/compat/run [RELEASE] [--members N] [--logs DIR]",
        sortOptions = false,
        description = "Updates a group from agents of an earlier release to those of this checkout, one by"
                + " one, on loopback; kills a member half way. The exit code is 0 if the update burnt"
                + " nothing, and the kill was told to every other member, once. RELEASE is a name from"
                + " testing/compat/releases.tsv, by default the last, or a commit.")
public final class Compat implements Callable<Integer> {
    @Option(names = "--members", paramLabel = "N", defaultValue = "6", description = "members of the group (6)")
    private int members;

    @Option(names = "--logs", paramLabel = "DIR", defaultValue = "", description = "keep what the agents said there")
    private String logs = "";

    @Option(names = "--old", paramLabel = "DIR", required = true, hidden = true)
    private String before = "";

    @Option(names = "--new", paramLabel = "DIR", required = true, hidden = true)
    private String after = "";

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new Compat(), arguments));
    }

    @Override
    public Integer call() throws IOException {
        CommandLines.within("--members", members, 3, 16);
        Path folder =
                logs.isEmpty() ? Files.createTempDirectory("fusebox-compat") : Files.createDirectories(Path.of(logs));
        try (LoopbackGroup group = new LoopbackGroup(folder, members)) {
            Progress progress = new Progress(System.nanoTime(), System.err);
            RollingUpdate update = new RollingUpdate(group, members, Path.of(before), Path.of(after), progress);
            return update.run(System.out) ? 0 : 1;
        }
    }
}

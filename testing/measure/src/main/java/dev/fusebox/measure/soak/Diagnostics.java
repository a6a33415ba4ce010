package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Saves diagnostics for a fault: the groups, their events, the nodes and the operators' logs.
 *
 * @param folder empty to save nothing
 */
public record Diagnostics(ClusterAccess access, Optional<Path> folder) {
    private static final Duration KUBECTL = Duration.ofSeconds(60);

    /** Saves the current state to files with the given name prefix. */
    void keep(String name) {
        if (folder.isEmpty()) {
            return;
        }
        write(name + ".groups.yaml", access.kubectl("get", "failuregroups", "--all-namespaces", "--output=yaml"));
        write(
                name + ".events",
                access.kubectl("get", "events", "--all-namespaces", "--sort-by=.metadata.creationTimestamp"));
        write(name + ".nodes.yaml", access.kubectl("get", "nodes", "--output=yaml"));
        write(
                name + ".operators",
                access.kubectl(
                        "--namespace=" + Chart.NAMESPACE,
                        "logs",
                        "--selector=app.kubernetes.io/name=" + Chart.OPERATOR,
                        "--prefix",
                        "--timestamps",
                        "--tail=2000"));
    }

    private void write(String file, Command command) {
        try {
            Command.Result result = command.end(KUBECTL);
            Files.createDirectories(folder.orElseThrow());
            Files.writeString(folder.orElseThrow().resolve(file), result.output() + result.errors());
        } catch (IOException unwritable) {
            throw new CommandFailure("--logs: " + unwritable.getMessage(), unwritable);
        }
    }
}

package dev.fusebox.agent.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Keeps a time at which all checks have passed, for the agent's next session. Without it, an application that hangs
 * while its agent restarts looks like one that has yet to start. A corrupt file counts as no pass. Not thread-safe.
 */
public final class PassFile {
    private static final Logger LOG = Logger.getLogger(PassFile.class.getName());

    private final Optional<Path> file;
    private boolean warned;

    /** Uses the file {@code checks-passed} in the folder. Without a folder, nothing is kept. */
    public PassFile(Optional<Path> folder) {
        file = folder.map(path -> path.resolve("checks-passed"));
    }

    Optional<Instant> read() {
        try {
            return file.isPresent() ? Optional.of(Instant.parse(Files.readString(file.get()))) : Optional.empty();
        } catch (IOException | DateTimeParseException unknown) {
            return Optional.empty();
        }
    }

    /** Stores the time, or removes the file for none. */
    void write(Optional<Instant> pass) {
        file.ifPresent(path -> {
            try {
                if (pass.isPresent()) {
                    Files.writeString(path, pass.get().toString());
                } else {
                    Files.deleteIfExists(path);
                }
            } catch (IOException failure) {
                if (!warned) {
                    warned = true;
                    LOG.warning("cannot write " + path + " (" + failure
                            + "): if this agent restarts, a hung application may count as starting; check --state-dir");
                }
            }
        });
    }
}

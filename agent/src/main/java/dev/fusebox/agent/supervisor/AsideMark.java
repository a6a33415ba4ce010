package dev.fusebox.agent.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Logger;

/** Remembers for the pod's life that its command has stepped aside, because no supervisor is left to repeat that. */
public final class AsideMark {
    private static final Logger LOG = Logger.getLogger(AsideMark.class.getName());

    private final Optional<Path> file;
    private boolean set;

    /** Uses the empty file {@code stepped-aside} in the folder. Without a folder, the mark ends with the process. */
    public AsideMark(Optional<Path> folder) {
        file = folder.map(path -> path.resolve("stepped-aside"));
        set = file.filter(Files::exists).isPresent();
    }

    public boolean isSet() {
        return set;
    }

    public void set() {
        set = true;
        file.ifPresent(path -> {
            try {
                Files.write(path, new byte[0]);
            } catch (IOException failure) {
                LOG.warning(
                        "cannot write " + path + " (" + failure
                                + "): if this agent restarts, its group waits for a fusebox-run that has stepped aside; check --state-dir");
            }
        });
    }
}

package dev.fusebox.agent.state;

import dev.fusebox.core.member.PersistedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Stores the member's state. After a node crash, an older or corrupt file is as safe as none: peers reveal that the
 * epoch burnt. There is no fsync, because a busy disk would block the only detection thread. Not thread-safe.
 */
public final class StateFile {
    private static final int MAGIC = 0x46425853;
    private static final int VERSION = 1;
    private static final Logger LOG = Logger.getLogger(StateFile.class.getName());

    private final ChecksummedFile file;
    private boolean failing;

    /** Uses the file {@code state} in the folder, which must exist. */
    public StateFile(Path folder) {
        this.file = new ChecksummedFile(folder, "state", MAGIC, VERSION);
    }

    /**
     * Returns the saved state, or {@link PersistedState#NONE} if the file is missing, corrupt or of another version.
     * Logs one line in the last two cases.
     */
    public PersistedState read() {
        try {
            Optional<byte[]> content = file.read();
            return content.isEmpty() ? PersistedState.NONE : StateCodec.decode(content.get());
        } catch (IOException | IllegalArgumentException broken) {
            LOG.warning("ignoring the state file " + file + " (" + broken.getMessage()
                    + "): this agent starts without saved state, so its groups may burn");
            return PersistedState.NONE;
        }
    }

    /**
     * Replaces the saved state. A disk failure is logged once and the member continues: notifying matters more than
     * persisting.
     */
    public void write(PersistedState state) {
        try {
            file.write(StateCodec.encode(state));
            failing = false;
        } catch (IOException failure) {
            if (!failing) {
                LOG.log(
                        Level.SEVERE,
                        "cannot save the state ({0}): if this agent restarts, its groups will burn; check --state-dir",
                        failure);
            }
            failing = true;
        }
    }

    /** Returns whether the last write succeeded. */
    public boolean healthy() {
        return !failing;
    }
}

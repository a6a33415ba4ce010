package dev.fusebox.agent;

import dev.fusebox.agent.state.StateFile;
import dev.fusebox.core.member.PersistedState;
import java.util.Optional;

/** Holds the member's persisted state, optionally backed by a file. On the loop's thread once the loop has started. */
final class StateStore {
    private final Optional<StateFile> file;
    private PersistedState current;

    StateStore(Optional<StateFile> file) {
        this.file = file;
        this.current = file.map(StateFile::read).orElse(PersistedState.NONE);
    }

    PersistedState load() {
        return current;
    }

    void save(PersistedState state) {
        current = state;
        file.ifPresent(f -> f.write(state));
    }

    /** Returns false if the last write to the file failed. */
    boolean healthy() {
        return file.map(StateFile::healthy).orElse(true);
    }
}

package dev.fusebox.agent;

import dev.fusebox.agent.state.StateFile;
import dev.fusebox.core.member.PersistedState;
import java.util.Optional;

/** What is kept, with or without a file behind it. On the loop's thread, once begun. */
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

    /** Whether what was said to be kept is. */
    boolean healthy() {
        return file.map(StateFile::healthy).orElse(true);
    }
}

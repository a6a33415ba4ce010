package dev.fusebox.core.member;

import dev.fusebox.core.fuse.PersistedEpochs;
import java.util.List;

/**
 * What a member keeps on disk across restarts of its agent.
 *
 * @param bootCounter counter of the session that wrote the state; the next session has one more
 * @param incarnation last own incarnation
 * @param fuses the fuses of the member's groups
 */
public record PersistedState(long bootCounter, long incarnation, PersistedEpochs fuses) {
    /** The empty state, for a first start or after a corrupt file. */
    public static final PersistedState NONE = new PersistedState(0, 0, new PersistedEpochs(List.of(), List.of()));
}

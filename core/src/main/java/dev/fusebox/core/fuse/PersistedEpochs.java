package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Optional;

/**
 * The fuse state that survives a restart of the agent.
 *
 * @param epochs current epochs, sorted by group
 * @param tombstones burnt epochs, oldest first
 */
public record PersistedEpochs(List<PersistedEpoch> epochs, List<GroupEpoch> tombstones) {
    public PersistedEpochs {
        epochs = List.copyOf(epochs);
        tombstones = List.copyOf(tombstones);
    }

    /**
     * One epoch.
     *
     * @param cause present when burnt
     */
    public record PersistedEpoch(Roster roster, FuseState state, Optional<BurnCause> cause) {}
}

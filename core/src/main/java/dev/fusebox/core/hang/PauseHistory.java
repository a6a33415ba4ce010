package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.List;

/**
 * The longest pauses that ended by themselves, as one member remembers them. Each member keeps its own, so they outlast
 * epochs and coordinators.
 *
 * @param ownMillis the longest pause in which the others waited for this member
 * @param unnamedMillis the longest pause that pointed at no member
 */
public record PauseHistory(long ownMillis, long unnamedMillis) {
    /** No pause so far. */
    public static final PauseHistory NONE = new PauseHistory(0, 0);

    /** A pause of the whole job, and the members that the others waited for; none if that is unknown. */
    public record Pause(List<MemberId> members, long millis) {
        /** Stands for no pause. */
        public static final Pause NONE = new Pause(List.of(), 0);

        public Pause {
            members = List.copyOf(members);
        }
    }

    /** Returns the history of {@code self} after the pause. */
    public PauseHistory with(Pause pause, MemberId self) {
        return new PauseHistory(
                pause.members().contains(self) ? Math.max(ownMillis, pause.millis()) : ownMillis,
                pause.members().isEmpty() ? Math.max(unnamedMillis, pause.millis()) : unnamedMillis);
    }
}

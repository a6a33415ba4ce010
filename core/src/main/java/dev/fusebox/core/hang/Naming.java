package dev.fusebox.core.hang;

import java.util.function.Supplier;

/**
 * What the rules for ranks or for traffic say about a pause. The {@link ProgressClock} decides what follows from it.
 *
 * @param leadMillis for how long the others went on after the blockers had fallen silent
 * @param foundMillis the time within the pause since which the rules have said this
 * @param description puts it into words
 */
record Naming(
        Kind kind,
        JobPause pause,
        Phase phase,
        Blockers blockers,
        long leadMillis,
        long foundMillis,
        Supplier<Hang> description) {
    enum Kind {
        NAMED,
        ALL_WAIT,
        NAMELESS
    }
}

package dev.fusebox.operator.health.recovery;

/** What a row of the {@link RecoveryTable} prescribes for a job that has stopped working. */
public sealed interface Remedy permits Remedy.Restart, Replacement, HandOver {
    /** Returns the row that has matched. */
    Rule<?, ?> rule();

    Rung rung();

    /** Returns the sentence that names the row in an incident's message, and so in {@code kubectl fusebox why}. */
    default String sentence() {
        return "The recovery rule \"" + rule().words() + "\" matched: " + rung().words + ".";
    }

    /** The commands start again in the next epoch. That needs no action, because it is what a group does by itself. */
    record Restart(Rule<?, ?> rule) implements Remedy {
        @Override
        public Rung rung() {
            return Rung.RESTART;
        }
    }
}

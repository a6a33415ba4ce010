package dev.fusebox.operator.health.job.recovery;

/**
 * What a rule (row) of the {@link RecoveryTable} prescribes for a job that has stopped working: to restart its
 * commands, to replace a pod, or to leave the job to its workload's controller.
 */
public sealed interface Remedy permits Remedy.Restart, Remedy.Pause, Replacement, HandOver {
    /** Returns the row that has matched. */
    Rule<?, ?> rule();

    /** Returns the kind of remedy, by which remedies are ordered from mild to disruptive. */
    Rung rung();

    /** Returns the sentence that names the row in the incident, and so in {@code kubectl fusebox why}. */
    default String sentence() {
        return "The recovery rule \"" + rule().words() + "\" matched: " + words() + ".";
    }

    /** Returns the action, for the log and for messages. */
    default String words() {
        return rung().words;
    }

    /** The commands start again in their containers, but not yet. */
    record Pause(Rule<?, ?> rule) implements Remedy {
        @Override
        public Rung rung() {
            return Rung.RESTART;
        }

        @Override
        public String words() {
            return "pause before the restart";
        }
    }

    /**
     * The commands start again in their containers. That needs no action, because Fusebox restarts a job's commands
     * after any failure unless another remedy holds that up.
     */
    record Restart(Rule<?, ?> rule) implements Remedy {
        @Override
        public Rung rung() {
            return Rung.RESTART;
        }
    }
}

package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Outcome;
import java.util.Optional;

/**
 * What follows a fault that has been noticed.
 *
 * @param follows tells a stranger whether the job runs again without a person; for a job, one line of the plugin's output
 * @param improve the one change that would help, or empty
 */
record Consequence(Outcome outcome, String follows, String improve) {

    Consequence(Outcome outcome, String follows) {
        this(outcome, follows, "");
    }

    static Consequence unknown(String why, String improve) {
        return new Consequence(Outcome.UNKNOWN, why, improve);
    }

    /** Returns the other consequence, if there is one and this one promises a recovery. */
    Consequence unless(Optional<Consequence> other) {
        return outcome.recovers() ? other.orElse(this) : this;
    }

    /** Returns this consequence with one more sentence. */
    Consequence and(String sentence) {
        return new Consequence(outcome, follows + " " + sentence, improve);
    }

    /** Returns both in a row. The later outcome and advice count, unless it only reports or has no advice. */
    Consequence then(Consequence later) {
        return new Consequence(
                later.outcome == Outcome.REPORT ? outcome : later.outcome,
                follows + " " + later.follows,
                later.improve.isEmpty() ? improve : later.improve);
    }

    Protection.Forecast of(Protection.Fault fault, String noticed) {
        return new Protection.Forecast(fault, outcome, noticed, follows, improve);
    }
}

package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Outcome;
import java.util.Optional;

/**
 * What would happen to a job after one kind of fault, such as a crash or a lost node. The forecasters build and combine
 * these values, and {@link #of} turns the result into an entry of {@code status.protection}.
 *
 * @param outcome the result in one word, such as Restart or Wait
 * @param follows sentences that tell a user whether the job runs again without a person; for a job, they must fit one
 *     line of {@code kubectl fusebox check}, apart from what {@link OwnLimits} adds
 * @param improve the one change of configuration that would help; empty if there is none
 */
public record Consequence(Outcome outcome, String follows, String improve) {

    public Consequence(Outcome outcome, String follows) {
        this(outcome, follows, "");
    }

    public static Consequence unknown(String why, String improve) {
        return new Consequence(Outcome.UNKNOWN, why, improve);
    }

    /**
     * Applies a caveat: when this consequence promises that the job recovers, {@code other} replaces it, if present.
     * When the job would not recover anyway, the caveat does not matter, and this consequence stays.
     */
    public Consequence unless(Optional<Consequence> other) {
        return outcome.recovers() ? other.orElse(this) : this;
    }

    /** Returns this consequence with one more sentence. */
    public Consequence and(String sentence) {
        return new Consequence(outcome, follows + " " + sentence, improve);
    }

    /**
     * Returns this consequence followed by a later one. The result has the later outcome, except when that is
     * {@code REPORT}, which only shows the fault and changes nothing for the job. It has the later {@code improve},
     * unless that is empty.
     */
    public Consequence then(Consequence later) {
        return new Consequence(
                later.outcome == Outcome.REPORT ? outcome : later.outcome,
                follows + " " + later.follows,
                later.improve.isEmpty() ? improve : later.improve);
    }

    /** Returns the forecast for the fault. {@code noticed} says when Fusebox would notice it, as in "after 10 s". */
    public Protection.Forecast of(Protection.Fault fault, String noticed) {
        return new Protection.Forecast(fault, outcome, noticed, follows, improve);
    }
}

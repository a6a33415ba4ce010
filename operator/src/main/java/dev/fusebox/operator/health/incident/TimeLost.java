package dev.fusebox.operator.health.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time that failures have cost one group. The sums count the interruptions that have ended, and never fall.
 *
 * @param memberSeconds the sum of each interruption's duration times its number of members
 * @param lastSeconds the duration of the latest interruption
 * @param measured the interruptions of which the job's progress shows both ends; the others count too little
 * @param remainder the rest of an interruption that ended with the last pod. It goes on if the pods are recreated
 */
public record TimeLost(
        long interruptions,
        long seconds,
        long memberSeconds,
        long lastSeconds,
        Optional<Interruption> ongoing,
        long measured,
        Optional<Interruption> remainder,
        Hangs hangs) {
    /** The value of a group that has never burnt or hung. */
    public static final TimeLost NONE = new TimeLost(0, 0, 0, 0, Optional.empty(), 0, Optional.empty(), Hangs.NONE);

    /** What ends an interruption. */
    public enum End {
        STEP,
        /** Work that watched ranks or traffic show. */
        PROGRESS,
        /** The job's progress cannot be seen. */
        INTACT_EPOCH
    }

    /**
     * An interruption that has not ended.
     *
     * @param since wall-clock time, so that another leader can end it
     * @param epoch the epoch whose burn began it
     */
    public record Interruption(Instant since, long epoch, int members, End awaits) {
        Interruption from(Instant other) {
            return new Interruption(other, epoch, members, awaits);
        }

        Interruption unmeasured() {
            return new Interruption(since, epoch, members, End.INTACT_EPOCH);
        }

        private int measured() {
            return awaits == End.INTACT_EPOCH ? 0 : 1;
        }
    }

    public TimeLost with(Optional<Interruption> interruption) {
        return new TimeLost(
                interruptions, seconds, memberSeconds, lastSeconds, interruption, measured, remainder, hangs);
    }

    public TimeLost with(Hangs newer) {
        return new TimeLost(interruptions, seconds, memberSeconds, lastSeconds, ongoing, measured, remainder, newer);
    }

    TimeLost withRemainder(Optional<Interruption> rest) {
        return new TimeLost(interruptions, seconds, memberSeconds, lastSeconds, ongoing, measured, rest, hangs);
    }

    /** Adds an interruption that has ended. A killed pod may have left before the burn, so the larger size counts. */
    public TimeLost plus(Interruption ended, int membersNow, Instant wall) {
        double duration = Math.max(0, Duration.between(ended.since(), wall).toMillis()) / 1e3;
        Optional<Interruption> counted = remainder.filter(rest -> rest.epoch() == ended.epoch());
        int measuredBefore = counted.map(Interruption::measured).orElse(0);
        return new TimeLost(
                interruptions + (counted.isPresent() ? 0 : 1),
                seconds + Math.round(duration),
                memberSeconds + Math.round(duration * Math.max(ended.members(), membersNow)),
                Math.round(duration) + (counted.isPresent() ? lastSeconds : 0),
                Optional.empty(),
                Math.max(0, measured - measuredBefore) + ended.measured(),
                Optional.empty(),
                hangs);
    }
}

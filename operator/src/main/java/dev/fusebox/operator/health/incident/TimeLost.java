package dev.fusebox.operator.health.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time that failures have cost one group's job, as {@code status.timeLost} shows it. An interruption is the time
 * from the job's last progress before a failure to its first progress afterwards. The sums include only the
 * interruptions that have ended, and never fall. {@link TimeLostTracker} keeps them.
 *
 * @param interruptions the number of interruptions that have ended
 * @param seconds their total duration
 * @param memberSeconds the sum of each interruption's duration times its number of pods
 * @param lastSeconds the duration of the latest interruption
 * @param ongoing the interruption that has not ended
 * @param measured the number of interruptions whose start and end were both seen in the job's progress. The others last
 *     only from the first sign of the failure until the pods have regrouped, and so are counted as shorter than they
 *     were
 * @param remainder the possible continuation of an interruption. When the group's last pod has gone, the interruption
 *     is added to the sums, because the job may never return. If it does get new pods, the same interruption goes on
 *     from there
 * @param hangs the pauses that ended without a failure, which have sums of their own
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
    /** The value of a group that has never failed or hung. */
    public static final TimeLost NONE = new TimeLost(0, 0, 0, 0, Optional.empty(), 0, Optional.empty(), Hangs.NONE);

    /** The sign that a job works again, which ends its interruption. */
    public enum End {
        /** The program reports a training step. */
        STEP,
        /** The program reports no steps, but its PyTorch processes or its network traffic show that it works. */
        PROGRESS,
        /** The job's progress cannot be seen, so it counts as working once all members have joined the next epoch. */
        INTACT_EPOCH
    }

    /**
     * An interruption that has not ended.
     *
     * @param since its start, on the wall clock, so that another leader of the operator can end it
     * @param epoch the number of the epoch whose failure began it
     * @param members the group's size at that failure
     * @param awaits the sign that will end it
     */
    public record Interruption(Instant since, long epoch, int members, End awaits) {
        Interruption from(Instant other) {
            return new Interruption(other, epoch, members, awaits);
        }

        /** Returns a copy that does not count as measured, because the job's progress has not shown its end. */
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

    /**
     * Adds an interruption that has ended at {@code wall}. When it continues the {@link #remainder}, it adds time, but
     * is not counted a second time. Of the group's sizes at the failure and now, the larger counts, because a killed
     * pod may have left the group before its failure was noticed.
     */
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

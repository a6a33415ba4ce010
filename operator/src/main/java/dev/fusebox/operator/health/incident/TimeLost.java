package dev.fusebox.operator.health.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time that failures have cost one group. The figures count the interruptions that have ended, and never fall.
 *
 * @param memberSeconds the sum of each interruption's duration times its number of members
 * @param lastSeconds the duration of the latest interruption
 */
public record TimeLost(
        long interruptions, long seconds, long memberSeconds, long lastSeconds, Optional<Interruption> ongoing) {
    /** The value of a group whose fuse has never burnt. */
    public static final TimeLost NONE = new TimeLost(0, 0, 0, 0, Optional.empty());

    /**
     * An interruption that has not ended.
     *
     * @param since wall-clock time, so that another leader can end it
     * @param epoch the epoch whose burn began it
     * @param awaitsStep whether a step ends it; otherwise an intact epoch does
     */
    public record Interruption(Instant since, long epoch, int members, boolean awaitsStep) {}

    TimeLost with(Optional<Interruption> interruption) {
        return new TimeLost(interruptions, seconds, memberSeconds, lastSeconds, interruption);
    }

    /** Adds an interruption that has ended. A killed pod may have left before the burn, so the larger size counts. */
    public TimeLost plus(Interruption ended, int membersNow, Instant wall) {
        double duration = Math.max(0, Duration.between(ended.since(), wall).toMillis()) / 1e3;
        return new TimeLost(
                interruptions + 1,
                seconds + Math.round(duration),
                memberSeconds + Math.round(duration * Math.max(ended.members(), membersNow)),
                Math.round(duration),
                Optional.empty());
    }
}

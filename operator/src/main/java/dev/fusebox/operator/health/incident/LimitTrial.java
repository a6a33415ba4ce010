package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.LifelessTrial;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The longer limit that a job gets after it was restarted for a pause without a sign of life. That pause may have been
 * healthy, such as a silent checkpoint, so the next one at the same place gets twice the time. A healthy pause returns
 * after about as much work as before, and a real hang need not. So the trial ends when the job has passed the step at
 * which it hung, and has worked twice as long as the run that hung.
 *
 * <p>After a first restart, passing the step is enough to take the limit back. That is too early for a pause that
 * returns at a later step, such as a checkpoint by the clock. So when another restart follows before the trial has
 * ended, the limit stays until the end.
 *
 * @param places where the limit applies (file and line), oldest first
 * @param terms the limit, and when the trial ends
 */
record LimitTrial(List<String> places, LifelessTrial terms) {
    static final LimitTrial NONE = new LimitTrial(List.of(), LifelessTrial.getDefaultInstance());

    /** Is added to the work, because the lengths of short runs vary by more than a factor of two. */
    private static final long MARGIN_SECONDS = Duration.ofMinutes(5).toSeconds();

    /** Without steps, a daily hang looks like a daily checkpoint. This bound on the work lets it count as a hang. */
    private static final long MAX_WORK_SECONDS = Duration.ofHours(18).toSeconds();

    /** Agents refuse an epoch's settings if they exceed this bound or the next. */
    private static final int MAX_PLACES = 8;

    private static final int MAX_PLACE_LENGTH = 96;

    /** How far one epoch has got: the time from its first progress to its last, and the lowest step of its members. */
    record Work(long seconds, OptionalLong step) {}

    LimitTrial {
        List<String> latestFirst = places.reversed().stream()
                .filter(place -> !place.isEmpty() && place.length() <= MAX_PLACE_LENGTH)
                .distinct()
                .limit(MAX_PLACES)
                .toList();
        places = List.copyOf(latestFirst.reversed());
        terms = terms.toBuilder()
                .setLimitSeconds(Math.clamp(terms.getLimitSeconds(), 0, LearntLimits.MAX_SECONDS))
                .build();
    }

    /** Returns the trial as it stands once the running epoch has got that far. */
    LimitTrial during(Work work) {
        boolean hasSteps = terms.hasStep() && work.step().isPresent();
        if (hasSteps && work.step().getAsLong() <= terms.getStep()) {
            return this;
        }
        if (work.seconds() >= terms.getWorkSeconds()) {
            return NONE;
        }
        return hasSteps && !terms.getFollowsTrial()
                ? new LimitTrial(
                        List.of(), terms.toBuilder().clearLimitSeconds().build())
                : this;
    }

    /** Returns the trial for the next epoch, after one that got that far. */
    LimitTrial after(Work work) {
        LimitTrial left = during(work);
        int seconds = (int) Math.max(0, left.terms.getWorkSeconds() - work.seconds());
        return new LimitTrial(
                left.places, left.terms.toBuilder().setWorkSeconds(seconds).build());
    }

    /** Returns the trial that follows a lifeless restart. When the run's work is unknown, it is the longest. */
    LimitTrial afterRestart(Cause burn, Optional<Work> run) {
        long seconds = run.map(work -> 2 * work.seconds() + MARGIN_SECONDS).orElse(MAX_WORK_SECONDS);
        int doubled = Math.clamp(2L * burn.getLifelessLimitSeconds(), 0, LearntLimits.MAX_SECONDS);
        LifelessTrial.Builder next = LifelessTrial.newBuilder()
                .setLimitSeconds(Math.max(terms.getLimitSeconds(), doubled))
                .setWorkSeconds(Math.clamp(seconds, 0, (int) MAX_WORK_SECONDS))
                .setFollowsTrial(!equals(NONE));
        run.ifPresent(work -> work.step().ifPresent(next::setStep));
        return new LimitTrial(
                Stream.concat(places.stream(), Stream.of(burn.getLifelessPlace()))
                        .toList(),
                next.build());
    }
}

package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.PaceStatus;
import dev.fusebox.operator.health.job.pace.Pace;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the condition, the event and the headline say about a job that has become slower. Pure.
 *
 * @param headline one short sentence
 */
record SlowdownText(String reason, String headline, String message) {
    private static final String ACCEPT = " If the new pace is intended, run kubectl fusebox resume.";

    /** Returns the text; empty unless the job is slower. */
    static Optional<SlowdownText> of(Pace pace) {
        return StoredPace.compose(pace).flatMap(SlowdownText::of);
    }

    static Optional<SlowdownText> of(@Nullable PaceStatus pace) {
        if (pace == null
                || pace.slowdown == null
                || pace.slowdown.microseconds == null
                || pace.usualMicroseconds == null) {
            return Optional.empty();
        }
        long percent = Math.round(100.0 * pace.slowdown.microseconds / pace.usualMicroseconds) - 100;
        String slower = "The job is " + percent + " % slower than usual";
        String since = "Since " + pace.slowdown.since + ", each "
                + String.valueOf(pace.unit).toLowerCase(Locale.ROOT) + " of the job takes " + percent
                + " % longer than usual. ";
        return Optional.of(Stream.ofNullable(pace.suspects)
                .flatMap(List::stream)
                .filter(suspect -> !Boolean.FALSE.equals(suspect.slowsJob))
                .findFirst()
                .map(suspect -> new SlowdownText(
                        ConditionReason.MEMBER_STRAGGLES,
                        slower + ", and " + suspect.pod + " may be the cause.",
                        since + "The suspect is pod " + suspect.pod + " on node " + suspect.node + ". "
                                + suspect.message + " Check that pod and its node." + ACCEPT))
                .orElseGet(() -> new SlowdownText(
                        ConditionReason.JOB_SLOWER,
                        slower + ", and no pod stands out.",
                        since
                                + "No pod stands out, so Fusebox moves none. Check the GPUs' temperatures, the network and"
                                + " the storage." + ACCEPT)));
    }
}

package dev.fusebox.core.roster;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What earlier epochs have taught about a job's lifeless pauses.
 *
 * @param seconds a floor for the limit; at most 86400
 * @param places where lifeless pauses have caused restarts, oldest first; the latest {@value #MAX_PLACES} are kept
 * @param trialSeconds the limit at those places, at most 86400; present if the operator sets it and takes it back
 */
public record LearntLimit(int seconds, List<String> places, OptionalInt trialSeconds) {
    public static final LearntLimit NONE = new LearntLimit(0, List.of());

    public static final int MAX_PLACES = 8;

    public LearntLimit {
        SettingRanges.inRange("the learnt lifeless limit", seconds, 0, HangSettings.MAX_SECONDS);
        SettingRanges.inRange("the lifeless limit on trial", trialSeconds.orElse(0), 0, HangSettings.MAX_SECONDS);
        List<String> latestFirst =
                places.reversed().stream().distinct().limit(MAX_PLACES).toList();
        places = List.copyOf(latestFirst.reversed());
    }

    /** Creates what agents have learnt without the operator. */
    public LearntLimit(int seconds, List<String> places) {
        this(seconds, places, OptionalInt.empty());
    }

    /** Returns what both have learnt. When this has the operator's trial, only its own places count. */
    public LearntLimit and(LearntLimit other) {
        return new LearntLimit(
                Math.max(seconds, other.seconds),
                trialSeconds.isPresent()
                        ? places
                        : Stream.concat(places.stream(), other.places.stream()).toList(),
                trialSeconds);
    }
}

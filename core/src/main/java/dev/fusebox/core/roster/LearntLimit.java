package dev.fusebox.core.roster;

import java.util.List;
import java.util.stream.Stream;

/**
 * What earlier epochs have taught about a job's lifeless pauses.
 *
 * @param seconds a floor for the limit; at most 86400
 * @param places where lifeless pauses have caused restarts, oldest first; the latest {@value #MAX_PLACES} are kept
 */
public record LearntLimit(int seconds, List<String> places) {
    public static final LearntLimit NONE = new LearntLimit(0, List.of());

    public static final int MAX_PLACES = 8;

    public LearntLimit {
        SettingRanges.inRange("the learnt lifeless limit", seconds, 0, HangSettings.MAX_SECONDS);
        List<String> latestFirst =
                places.reversed().stream().distinct().limit(MAX_PLACES).toList();
        places = List.copyOf(latestFirst.reversed());
    }

    /** Returns what both have learnt. */
    public LearntLimit and(LearntLimit later) {
        return new LearntLimit(
                Math.max(seconds, later.seconds),
                Stream.concat(places.stream(), later.places.stream()).toList());
    }
}

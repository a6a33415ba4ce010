package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.incident.IncidentDetails.Point;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The points of one incident, on this leader's monotonic clock. Agents report ages, so no wall clocks are compared. A
 * stored timeline takes new points only once {@link #align} has tied it to that clock. Not thread-safe.
 */
final class Timeline {
    /** The limit of the CustomResourceDefinition. */
    private static final int MAX_POINTS = 24;

    private static final List<String> ORDER =
            Stream.of(TimelineEvent.values()).map(TimelineEvent::word).toList();

    /** Milliseconds since the origin, by event. */
    private final Map<String, Long> offsets = new LinkedHashMap<>();
    /** Events that this leader has seen to be still ahead. Any other may have happened at an unknown time. */
    private final Set<TimelineEvent> awaited = EnumSet.noneOf(TimelineEvent.class);

    private Optional<Long> originNanos = Optional.empty();

    Timeline(List<Point> stored) {
        stored.forEach(point -> offsets.put(point.event(), point.milliseconds()));
    }

    /** Begins the timeline of a burn of which the operator learns now. */
    void begin(long nowNanos) {
        originNanos = Optional.of(nowNanos);
        set(TimelineEvent.RECORDED, nowNanos);
        awaited.add(TimelineEvent.COMMANDS_ENDED);
    }

    /** Ties a stored timeline to this leader's clock by the time of one of its points. */
    void align(TimelineEvent event, long atNanos) {
        originNanos = originNanos.or(() -> offsetMillis(event).map(millis -> atNanos - millis * 1_000_000L));
    }

    boolean has(TimelineEvent event) {
        return offsets.containsKey(event.word());
    }

    private Optional<Long> offsetMillis(TimelineEvent event) {
        return Optional.ofNullable(offsets.get(event.word()));
    }

    void set(TimelineEvent event, long atNanos) {
        originNanos.ifPresent(origin -> offsets.put(event.word(), Math.floorDiv(atNanos - origin, 1_000_000L)));
    }

    /** Moves a known event back to the time of another one that cannot precede it. */
    void noLaterThan(TimelineEvent event, TimelineEvent consequence) {
        offsetMillis(consequence)
                .ifPresent(limit -> offsets.computeIfPresent(event.word(), (word, known) -> Math.min(known, limit)));
    }

    void remove(TimelineEvent event) {
        offsets.remove(event.word());
    }

    /** Adds the event when its condition turns from false to true. */
    void watch(TimelineEvent event, BooleanSupplier condition, long nowNanos) {
        if (has(event)) {
            return;
        }
        if (!condition.getAsBoolean()) {
            awaited.add(event);
        } else if (awaited.remove(event)) {
            set(event, nowNanos);
        }
    }

    List<Point> points() {
        long first = offsets.values().stream().min(Long::compare).orElse(0L);
        return offsets.entrySet().stream()
                .map(entry -> new Point(entry.getKey(), entry.getValue() - first))
                .sorted(Comparator.comparingLong(Point::milliseconds)
                        .thenComparingInt(point -> ORDER.indexOf(point.event())))
                .limit(MAX_POINTS)
                .toList();
    }
}

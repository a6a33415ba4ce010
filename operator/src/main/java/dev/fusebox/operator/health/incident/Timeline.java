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
 * Collects when each stage of one failure and its recovery happened, for the {@code timeline} of an incident.
 *
 * <p>Times are taken on the monotonic clock of the operator's leader. The agents report how long ago something
 * happened, so no wall clocks are compared. The status stores only the offsets between the points. So when a new leader
 * continues a stored timeline, it can add no points until {@link #align} has tied the offsets to its own clock. Not
 * thread-safe.
 */
final class Timeline {
    /** The most points that the CustomResourceDefinition allows in a timeline. */
    private static final int MAX_POINTS = 24;

    /** The usual order of the events, which sorts points that have the same time. */
    private static final List<String> ORDER =
            Stream.of(TimelineEvent.values()).map(TimelineEvent::word).toList();

    /** Milliseconds since {@link #originNanos}, by the event's name in the status. */
    private final Map<String, Long> offsets = new LinkedHashMap<>();
    /** The events that this leader has seen to be still outstanding. Only these can be timed when they happen. */
    private final Set<TimelineEvent> awaited = EnumSet.noneOf(TimelineEvent.class);

    /** The monotonic time of offset 0; empty for a stored timeline that has not been aligned. */
    private Optional<Long> originNanos = Optional.empty();

    Timeline(List<Point> stored) {
        stored.forEach(point -> offsets.put(point.event(), point.milliseconds()));
        // The time of this event is only an upper bound, so it counts also if it has happened before the first look.
        awaited.add(TimelineEvent.UNREADY);
    }

    /** Begins the timeline of a failure of which the operator learns now. */
    void begin(long nowNanos) {
        originNanos = Optional.of(nowNanos);
        set(TimelineEvent.RECORDED, nowNanos);
        // The commands may have ended before the first call of watch, which would then leave the event out.
        awaited.add(TimelineEvent.COMMANDS_ENDED);
    }

    /** Ties a stored timeline to this leader's clock, given the time on that clock of one of the stored events. */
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

    /**
     * When an event is dated after its own consequence, as by a late report, moves it back to the consequence's time.
     */
    void noLaterThan(TimelineEvent event, TimelineEvent consequence) {
        offsetMillis(consequence)
                .ifPresent(limit -> offsets.computeIfPresent(event.word(), (word, known) -> Math.min(known, limit)));
    }

    void remove(TimelineEvent event) {
        offsets.remove(event.word());
    }

    /**
     * Adds the event when its condition turns from false to true. When the condition is already true at the first look,
     * as it can be for a new leader, the event is left out, because its time is unknown.
     */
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

    /** Returns the points for the status, in the order of time, with the earliest at 0. */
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

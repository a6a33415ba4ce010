package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.GroupReport;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** What agents have learnt about a job's lifeless pauses. New pods get it with their roster. Not thread-safe. */
final class LimitMemory {
    /** Agents refuse a roster beyond these bounds. */
    static final int MAX_SECONDS = 86_400;

    private static final int MAX_PLACES = 8;
    private static final int MAX_PLACE_LENGTH = 96;

    private final SequencedSet<String> places = new LinkedHashSet<>();
    private int seconds;

    void raiseTo(int floorSeconds) {
        seconds = Math.clamp(floorSeconds, seconds, MAX_SECONDS);
    }

    /** Takes over what an earlier leader has passed to the agents. */
    void add(Detection ofEpoch) {
        raiseTo(ofEpoch.getHangLearntLifelessSeconds());
        ofEpoch.getHangLifelessPlacesList().forEach(this::addPlace);
    }

    /** Takes over what an agent knows of an epoch that burnt before this leader had its roster. */
    void add(GroupReport burnt) {
        add(burnt.getDetection());
        add(burnt.getCause());
    }

    void add(Cause burn) {
        raiseTo(burn.getLearntLifelessSeconds());
        addPlace(burn.getLifelessPlace());
    }

    private void addPlace(String place) {
        if (!place.isEmpty() && place.length() <= MAX_PLACE_LENGTH) {
            places.addLast(place);
        }
        if (places.size() > MAX_PLACES) {
            places.removeFirst();
        }
    }

    Detection asSettings() {
        return Detection.newBuilder()
                .setHangLearntLifelessSeconds(seconds)
                .addAllHangLifelessPlaces(places)
                .build();
    }
}

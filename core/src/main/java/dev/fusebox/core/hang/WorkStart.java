package dev.fusebox.core.hang;

import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Finds the time at which a member's work began. A program's set-up communicates too, but in short bursts at uneven
 * intervals. Work is a burst that lasts, bursts in a rhythm, or reported steps. Not thread-safe.
 */
final class WorkStart {
    /** Samples with progress belong to one burst if at most one sample lies between them. */
    private static final long GAP_MILLIS = 2_500;

    private static final int LASTING_SAMPLES = 5;
    /** This many bursts have a rhythm if no interval is more than twice as long as another. */
    private static final int RHYTHM_BURSTS = 4;
    /** This many bursts are work even without a rhythm. */
    private static final int MAX_BURSTS = 8;

    private final List<Long> burstsMillis = new ArrayList<>();
    private int burstSamples;
    private long lastMillis;
    private OptionalLong firstStepMillis = OptionalLong.empty();
    private OptionalLong beganMillis = OptionalLong.empty();

    /** Notes a sample with traffic, or in which a rank has moved. */
    void onProgress(long atMillis) {
        if (beganMillis.isPresent()) {
            return;
        }
        if (burstsMillis.isEmpty() || atMillis - lastMillis > GAP_MILLIS) {
            burstsMillis.add(atMillis);
            burstSamples = 0;
        }
        lastMillis = atMillis;
        if (++burstSamples == LASTING_SAMPLES) {
            beganMillis = OptionalLong.of(burstsMillis.getLast());
        } else if (burstsMillis.size() == MAX_BURSTS || (burstsMillis.size() >= RHYTHM_BURSTS && hasRhythm())) {
            beganMillis = OptionalLong.of(burstsMillis.get(burstsMillis.size() - RHYTHM_BURSTS));
        }
    }

    /** Notes a new step. One alone proves nothing, because a program may report it before it compiles. */
    void onStep(long atMillis) {
        if (firstStepMillis.isEmpty()) {
            firstStepMillis = OptionalLong.of(atMillis);
        } else if (beganMillis.isEmpty()) {
            beganMillis = firstStepMillis;
        }
    }

    /** Returns the time since the work began; 0 if it has not. */
    long workingMillis(long nowMillis) {
        return Math.max(0, nowMillis - beganMillis.orElse(nowMillis));
    }

    private boolean hasRhythm() {
        LongSummaryStatistics intervals = IntStream.range(burstsMillis.size() - RHYTHM_BURSTS + 1, burstsMillis.size())
                .mapToLong(i -> burstsMillis.get(i) - burstsMillis.get(i - 1))
                .summaryStatistics();
        return intervals.getMax() <= 2 * intervals.getMin();
    }
}

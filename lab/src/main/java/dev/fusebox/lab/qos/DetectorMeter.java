package dev.fusebox.lab.qos;

import dev.fusebox.core.detect.Detector;
import dev.fusebox.lab.detectors.TraceDetector;
import dev.fusebox.lab.qos.HeartbeatArrivals.Beat;
import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.List;

/**
 * Measures one detector at one threshold on one subject's arrivals. Between two arrivals, the subject is suspected from
 * the time at which the detector reaches the threshold. A suspicion while the subject is up is a mistake. Detection
 * times come from hypothetical crashes between the two heartbeats.
 */
final class DetectorMeter {
    private final DetectionTimes detections = new DetectionTimes();
    private final List<TimeSpan> down;
    private long mistakes;
    private long mistakeNanos;
    private long upNanos;

    private DetectorMeter(List<TimeSpan> down) {
        this.down = down;
    }

    static QosMetrics measure(HeartbeatArrivals arrivals, TraceDetector choice) {
        return new DetectorMeter(arrivals.down()).run(arrivals.beats(), choice);
    }

    private QosMetrics run(List<Beat> beats, TraceDetector choice) {
        Detector detector = choice.start().apply(beats.getFirst().arrivedNanos());
        Beat last = beats.getFirst();
        detector.heartbeat(last.sequence(), last.arrivedNanos());
        for (Beat beat : beats.subList(1, beats.size())) {
            long suspected = detector.reachesAtNanos(choice.threshold());
            if (detector.heartbeat(beat.sequence(), beat.arrivedNanos())) {
                between(last, beat, suspected);
                last = beat;
            }
        }
        return new QosMetrics(
                choice.threshold(),
                detections.meanNanos(),
                detections.quantileNanos(0.99),
                mistakes,
                mistakeNanos,
                upNanos,
                0,
                0);
    }

    private void between(Beat last, Beat next, long suspectedNanos) {
        long lived = living(last.arrivedNanos(), next.arrivedNanos());
        upNanos += lived;
        if (suspectedNanos < next.arrivedNanos()) {
            long wrongly = living(Math.max(suspectedNanos, last.arrivedNanos()), next.arrivedNanos());
            if (wrongly > 0 && !endsInDowntime(next, wrongly)) {
                mistakes++;
                mistakeNanos += wrongly;
            }
        }
        if (lived == next.arrivedNanos() - last.arrivedNanos()) {
            detections.addCrashBetween(last.sentNanos(), next.sentNanos(), suspectedNanos);
        }
    }

    /** Returns whether the suspicion only spans the gap from an outage to the next heartbeat, which is no mistake. */
    private boolean endsInDowntime(Beat next, long wronglyNanos) {
        return down.stream()
                .anyMatch(
                        s -> s.endNanos() <= next.arrivedNanos() && s.endNanos() >= next.arrivedNanos() - wronglyNanos);
    }

    private long living(long fromNanos, long toNanos) {
        long living = toNanos - fromNanos;
        for (TimeSpan span : down) {
            living -= span.within(fromNanos, toNanos);
        }
        return living;
    }
}

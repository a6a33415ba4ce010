package dev.fusebox.lab.qos;

import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Measures a counter-based detector in a {@link CounterNetwork}: one long run without a crash for the mistakes, and
 * many short runs with a crash for the detection times.
 *
 * @param label the name in files and legends
 * @param parts creates the members
 * @param thresholds in rounds, ascending
 * @param usual the default threshold
 */
record NetworkSweep(String label, CounterNetwork.MemberFactory parts, List<Integer> thresholds, double usual) {
    private static final long WARM_UP_NANOS = Nanos.ofMillis(12_000);

    /** Returns the sweeps of both detectors that count rounds. */
    static List<NetworkSweep> all() {
        return List.of(
                new NetworkSweep("HeartbeatPath", CounterMember::ofPath, List.of(1, 2, 3, 4, 5, 6, 8, 10, 14, 20), 4),
                new NetworkSweep(
                        "GossipCounter",
                        (member, ids, random) -> CounterMember.ofGossip(member, ids, CounterHistory.MAX_ROUNDS, random),
                        List.of(4, 6, 8, 10, 12, 14, 16, 18, 20, 24, 28, 34, 40, 50),
                        16));
    }

    /** Measures the detector at each threshold. */
    QosCurve over(ExperimentConditions conditions, long intervalNanos, long durationNanos, int crashes, long seed) {
        CounterHistory calm =
                new CounterNetwork(parts, conditions, intervalNanos, durationNanos, seed).run(durationNanos);
        List<DetectionTimes> detections = crashes(conditions, intervalNanos, crashes, seed);
        List<QosMetrics> points = new ArrayList<>();
        for (int i = 0; i < thresholds.size(); i++) {
            points.add(calm.quality(thresholds.get(i), detections.get(i)));
        }
        return new QosCurve(label, usual, points);
    }

    private List<DetectionTimes> crashes(ExperimentConditions conditions, long intervalNanos, int crashes, long seed) {
        List<DetectionTimes> times =
                thresholds.stream().map(t -> new DetectionTimes()).toList();
        SplittableRandom random = new SplittableRandom(seed + 1);
        long after = (thresholds.getLast() + 30) * intervalNanos * 2;
        for (int i = 0; i < crashes; i++) {
            int member = random.nextInt(CounterNetwork.MEMBERS);
            long at = WARM_UP_NANOS + random.nextLong(30 * intervalNanos);
            // Far longer than the run, so that the outage in the middle of this period is never reached.
            long never = 1_000 * after;
            CounterNetwork network = new CounterNetwork(parts, conditions, intervalNanos, never, random.nextLong());
            network.crash(member, at);
            CounterHistory history = network.run(at + after);
            for (int t = 0; t < thresholds.size(); t++) {
                for (int observer = 0; observer < CounterNetwork.MEMBERS; observer++) {
                    if (observer != member) {
                        long suspected = history.suspectedNanos(observer, member, thresholds.get(t));
                        times.get(t).add(suspected - at, 1);
                    }
                }
            }
        }
        return times;
    }
}

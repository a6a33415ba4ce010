package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.conditions.Link;
import dev.fusebox.lab.qos.conditions.SendSchedule;
import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.replay.TraceLine;
import dev.fusebox.lab.replay.TraceReader;
import dev.fusebox.lab.text.BadInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The heartbeats that one observer receives from one subject, in order of arrival.
 *
 * @param key the name in output files
 * @param title the display title
 * @param intervalNanos the subject's nominal heartbeat interval
 * @param beats at least two heartbeats
 * @param down the periods in which the subject is really down
 */
record HeartbeatArrivals(String key, String title, long intervalNanos, List<Beat> beats, List<TimeSpan> down) {
    /** One heartbeat. A recorded trace has no send times, so there the send time equals the arrival time. */
    record Beat(long sequence, long sentNanos, long arrivedNanos) {}

    /** Generates the arrivals of a subject under the given conditions. */
    static HeartbeatArrivals of(
            ExperimentConditions conditions, long intervalNanos, long durationNanos, RandomGenerator random) {
        SendSchedule ticks = conditions.ticks(intervalNanos, durationNanos, random);
        Link link = conditions.link(random);
        List<Beat> beats = new ArrayList<>();
        long sequence = 0;
        for (long at = ticks.next(0); at < durationNanos; at = ticks.next(at)) {
            sequence++;
            long arrives = link.arrives(at);
            if (arrives != Link.LOST) {
                beats.add(new Beat(sequence, at, arrives));
            }
        }
        beats.sort(Comparator.comparingLong(Beat::arrivedNanos));
        return new HeartbeatArrivals(
                conditions.key(), conditions.title(), intervalNanos, beats, conditions.down(durationNanos));
    }

    /** Reads a recorded trace. The interval is the median time between its heartbeats. */
    static HeartbeatArrivals of(String name, TraceReader trace) {
        List<Beat> beats = new ArrayList<>();
        long sequence = 0;
        for (Optional<TraceLine> line = trace.next(); line.isPresent(); line = trace.next()) {
            if (line.get() instanceof TraceLine.Beat beat) {
                sequence = beat.sequence().isPresent() ? beat.sequence().getAsLong() + 1 : sequence + 1;
                beats.add(new Beat(sequence, beat.atNanos(), beat.atNanos()));
            }
        }
        if (beats.size() < 3) {
            throw new BadInput(name + ": expected at least 3 'beat' lines, there are " + beats.size());
        }
        return new HeartbeatArrivals(name, "Given trace " + name, median(beats), beats, List.of());
    }

    private static long median(List<Beat> beats) {
        long[] intervals = new long[beats.size() - 1];
        for (int i = 1; i < beats.size(); i++) {
            intervals[i - 1] = beats.get(i).arrivedNanos() - beats.get(i - 1).arrivedNanos();
        }
        Arrays.sort(intervals);
        return Math.max(1_000_000L, intervals[intervals.length / 2]);
    }
}

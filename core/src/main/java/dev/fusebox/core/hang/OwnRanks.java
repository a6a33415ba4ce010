package dev.fusebox.core.hang;

import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Condenses the reports about one member's processes into its {@link RankActivity}. Not thread-safe. */
final class OwnRanks {
    private static final long EXPIRY_MILLIS = 3_000;
    private static final long SAMPLE_MILLIS = 1_000;
    /**
     * A side group still moves this long after the main thread began to wait. For some seconds, groups of the job
     * itself do that too: during a backward pass, and while a device works off its queue.
     */
    private static final long SIDE_MILLIS = 20_000;

    private RankActivity activity = RankActivity.NONE;
    private List<Integer> pids = List.of();
    private int movingSamples;
    private long stillMillis = Integer.MAX_VALUE;
    private boolean moved;

    /** Processes a sample. Movement in the job's side groups is no progress. */
    void update(RankSample latest, List<String> sideGroups, long nowNanos) {
        long ageMillis = Math.max(0, Nanos.toMillis(nowNanos - latest.atNanos()));
        RankSample sample = ageMillis > EXPIRY_MILLIS ? RankSample.NONE : latest;
        List<RankProcess> processes = sample.entries().stream()
                .map(entry -> entry.process().stillFor(stillMillis(entry, sideGroups) + ageMillis))
                .toList();
        long beforeMillis = stillMillis;
        stillMillis =
                processes.stream().mapToLong(RankProcess::stillMillis).min().orElse(Integer.MAX_VALUE);
        moved = !processes.isEmpty()
                && (stillMillis - ageMillis < SAMPLE_MILLIS || (activity.count() > 0 && stillMillis < beforeMillis));
        List<Integer> currentPids = processes.stream().map(RankProcess::pid).toList();
        if (!pids.containsAll(currentPids)) {
            pids = currentPids;
            movingSamples = 0;
        }
        movingSamples = Math.min(movingSamples + (moved ? 1 : 0), RankActivity.TRAINED_SAMPLES);
        activity = new RankActivity(
                sample.worldSize(),
                processes.size(),
                movingSamples,
                sample.joiningMillis(),
                sample.entries().stream()
                        .flatMap(OwnRanks::sideGroups)
                        .distinct()
                        .sorted()
                        .limit(RankActivity.MAX_SIDE_GROUPS)
                        .toList(),
                moved ? List.of() : processes);
    }

    RankActivity activity() {
        return activity;
    }

    /** Returns the time since the last movement: 0 if there was one since the previous sample, very long without ranks. */
    long idleMillis() {
        return moved ? 0 : stillMillis;
    }

    private static long stillMillis(RankSample.Entry entry, List<String> sideGroups) {
        return entry.stillMillisByGroup().entrySet().stream()
                .filter(group -> !sideGroups.contains(group.getKey()))
                .mapToLong(Map.Entry::getValue)
                .min()
                .orElse(0);
    }

    private static Stream<String> sideGroups(RankSample.Entry entry) {
        String awaited = entry.process().operation().group();
        long waitingMillis =
                Math.min(entry.mainStillMillis(), entry.stillMillisByGroup().getOrDefault(awaited, 0L));
        return entry.stillMillisByGroup().entrySet().stream()
                .filter(group -> entry.process().state() == RankProcess.State.WAITING
                        && waitingMillis - group.getValue() >= SIDE_MILLIS)
                .map(Map.Entry::getKey);
    }
}

package dev.fusebox.core.hang;

import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Condenses the reports about one member's processes into its {@link RankActivity}. Not thread-safe. */
final class OwnRanks {
    /** An older report no longer shows what the processes do. */
    private static final long FRESH_MILLIS = 3_000;
    /** An older report no longer shows that they exist. */
    private static final long EXPIRY_MILLIS = 10_000;

    private static final long SAMPLE_MILLIS = 1_000;
    /**
     * A side group still moves this long after the main thread began to wait. For some seconds, groups of the job
     * itself do that too: during a backward pass, and while a device works off its queue.
     */
    private static final long SIDE_MILLIS = 20_000;
    /** The default timeout of gloo and of Hugging Face's Trainer. That of NCCL is shorter. */
    private static final long DEFAULT_TIMEOUT_MILLIS = 1_800_000;

    private RankSample sample = RankSample.NONE;
    private long ageMillis;
    private RankActivity activity = RankActivity.NONE;
    private List<Integer> pids = List.of();
    private int movingSamples;
    private long reportMillis;
    private long reportedStillMillis;
    private long movedMillis;
    private long idleMillis = Integer.MAX_VALUE;

    /** Processes a sample. Movement in the job's side groups is no progress. */
    void update(RankSample latest, List<String> sideGroups, long nowNanos) {
        ageMillis = Math.max(0, Nanos.toMillis(nowNanos - latest.atNanos()));
        sample = ageMillis > EXPIRY_MILLIS ? RankSample.NONE : latest;
        List<RankProcess> processes = sample.entries().stream()
                .map(entry -> entry.process().stillFor(stillMillis(entry, sideGroups) + ageMillis))
                .toList();
        boolean moved = !processes.isEmpty() && noteMovement(sideGroups);
        long stillMillis = processes.isEmpty() ? Integer.MAX_VALUE : Nanos.toMillis(nowNanos) - movedMillis;
        idleMillis = moved ? 0 : Math.max(0, stillMillis);
        boolean fresh = ageMillis <= FRESH_MILLIS;
        List<Integer> currentPids = processes.stream().map(RankProcess::pid).toList();
        if (!pids.containsAll(currentPids)) {
            pids = currentPids;
            movingSamples = 0;
        }
        movingSamples = Math.min(movingSamples + (moved && fresh ? 1 : 0), RankActivity.TRAINED_SAMPLES);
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
                moved || !fresh ? List.of() : processes,
                sample.command().sight(),
                sample.command().serves());
    }

    RankActivity activity() {
        return activity;
    }

    /** Returns the time since the last movement: 0 if there was one since the previous sample, very long without ranks. */
    long idleMillis() {
        return idleMillis;
    }

    /** Returns whether a report of the last moments shows movement. An older one only leaves it possible. */
    boolean haveJustMoved() {
        return idleMillis == 0 && ageMillis <= SAMPLE_MILLIS;
    }

    boolean isLifeWatched() {
        return sample.lifelessMillis().isPresent();
    }

    /** Returns the time without a sign of life that the latest report proves. */
    long lifelessMillis() {
        long millis = ageMillis <= FRESH_MILLIS ? sample.lifelessMillis().orElse(0) : 0;
        return sample.entries().isEmpty() ? millis : Math.min(millis, reportedStillMillis);
    }

    LifeSign lifeSign() {
        return ageMillis <= FRESH_MILLIS ? sample.command().sign() : LifeSign.UNKNOWN;
    }

    long raisedTimeoutMillis() {
        return sample.timeoutMillis() > DEFAULT_TIMEOUT_MILLIS ? sample.timeoutMillis() : 0;
    }

    /** Returns whether a rank has moved. A delay on the way makes a pause seem shorter, so its earliest start is kept. */
    private boolean noteMovement(List<String> sideGroups) {
        long atMillis = Nanos.toMillis(sample.atNanos());
        long stillMillis = sample.entries().stream()
                .mapToLong(entry -> stillMillis(entry, sideGroups))
                .min()
                .orElseThrow();
        boolean first = activity.count() == 0;
        boolean moved = stillMillis < SAMPLE_MILLIS
                || (!first && stillMillis < Math.max(reportedStillMillis - SAMPLE_MILLIS, atMillis - reportMillis));
        long latestMillis = atMillis - stillMillis;
        movedMillis =
                moved || first ? latestMillis : Math.clamp(movedMillis, latestMillis - FRESH_MILLIS, latestMillis);
        reportMillis = atMillis;
        reportedStillMillis = stillMillis;
        return moved;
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

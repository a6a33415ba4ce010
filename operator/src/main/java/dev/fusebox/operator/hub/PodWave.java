package dev.fusebox.operator.hub;

import java.util.HashSet;
import java.util.Set;

/**
 * Paces the evaluations of a large group while many of its pods come or go. An evaluation reads all n pods, and the
 * wave lasts for a time proportional to n, so any fixed interval would cost n squared. The interval therefore grows
 * with the group: one tick for each 100 pods, up to 2 s. Not thread-safe.
 */
final class PodWave {
    /** Fewer changes in a row are no wave. The replacement of one pod makes about ten. */
    static final int MIN_CHANGES = 16;

    /** The longest interval, and the pause that ends a wave. */
    static final int MAX_TICKS = 2 * TickSchedule.TICKS_PER_SECOND;

    private static final int PODS_PER_TICK = 100;

    /** The pods about which input has arrived that no evaluation has seen. */
    private final Set<String> deferred = new HashSet<>();

    private int changes;
    private int mostPods;
    private int ticksSinceChange;
    private int ticksSinceEvaluation;

    /** Counts a change of a pod. */
    void podChanged() {
        changes = Math.min(changes + 1, MIN_CHANGES);
        ticksSinceChange = 0;
    }

    boolean isUnderWay() {
        return changes == MIN_CHANGES;
    }

    /** Records that input about the pod waits for an evaluation. */
    void defer(String uid) {
        deferred.add(uid);
    }

    boolean isDeferred(String uid) {
        return deferred.contains(uid);
    }

    int deferredPods() {
        return deferred.size();
    }

    void tick() {
        ticksSinceEvaluation = Math.min(ticksSinceEvaluation + 1, MAX_TICKS);
        ticksSinceChange = Math.min(ticksSinceChange + 1, MAX_TICKS);
        if (ticksSinceChange == MAX_TICKS) {
            changes = 0;
            mostPods = 0;
        }
    }

    /** Returns whether the interval of a group of that size has passed. It does not shrink during a wave. */
    boolean isDue(int pods) {
        mostPods = Math.max(mostPods, pods);
        return ticksSinceEvaluation >= Math.min(Math.ceilDiv(mostPods, PODS_PER_TICK), MAX_TICKS);
    }

    void evaluated() {
        deferred.clear();
        ticksSinceEvaluation = 0;
    }
}

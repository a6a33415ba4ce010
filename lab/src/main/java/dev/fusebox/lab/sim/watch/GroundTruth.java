package dev.fusebox.lab.sim.watch;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The true state of the simulation, which no member can see: which processes run, which members are faulty, and whether
 * a burn has a cause. Written by the simulation and read by listeners. Not thread-safe.
 */
public final class GroundTruth {
    private static final long NEVER = Long.MIN_VALUE / 2;

    /** The state of a process. */
    public enum Process {
        /** The process has not started. */
        ABSENT,
        RUNNING,
        FROZEN,
        /** The process crashed or was killed. */
        DEAD,
        /** The process left as planned. */
        GONE
    }

    private final Process[] processes;
    private final long[] since;
    private final int[] activeFaults;
    private final long[] faultyUntil;
    private final long[] behindNanos;
    private final Map<Set<Integer>, Long> badLinks = new HashMap<>();
    private int causes;
    private long causedUntil = NEVER;
    private int open;
    private long calmSince;

    /** Creates the state in which no process has started. */
    public GroundTruth(int members) {
        processes = new Process[members];
        since = new long[members];
        activeFaults = new int[members];
        faultyUntil = new long[members];
        behindNanos = new long[members];
        Arrays.fill(processes, Process.ABSENT);
        Arrays.fill(faultyUntil, NEVER);
    }

    /** Returns the number of members, including those that have not started. */
    public int members() {
        return processes.length;
    }

    /** Records the new state of a process. */
    public void became(int member, Process process, long atNanos) {
        processes[member] = process;
        since[member] = atNanos;
    }

    public Process process(int member) {
        return processes[member];
    }

    /** Returns when the process entered its current state. */
    public long sinceNanos(int member) {
        return since[member];
    }

    /** Returns whether the member runs, so that its application can be notified. */
    public boolean live(int member) {
        return processes[member] == Process.RUNNING;
    }

    /** Records the queueing delay of the input that the member processes now. */
    public void behind(int member, long arrivedNanos, long atNanos) {
        behindNanos[member] = atNanos - arrivedNanos;
    }

    /** Returns the queueing delay of the input that the member processes now. */
    public long behindNanos(int member) {
        return behindNanos[member];
    }

    /** Records that a fault begins to affect the member. */
    public void beginFault(int member, long atNanos) {
        activeFaults[member]++;
        faultyUntil[member] = atNanos;
    }

    /** Records that a fault no longer affects the member. */
    public void endFault(int member, long atNanos) {
        activeFaults[member]--;
        faultyUntil[member] = atNanos;
    }

    /** Returns whether the member is faulty, or was within the last {@code memoryNanos}. */
    public boolean faulty(int member, long atNanos, long memoryNanos) {
        return activeFaults[member] > 0 || faultyUntil[member] >= atNanos - memoryNanos;
    }

    /** Records that the link between two members became bad, in one direction or both. */
    public void linkBad(int one, int other) {
        badLinks.put(Set.of(one, other), Long.MAX_VALUE);
    }

    /** Records that the link recovered. */
    public void linkGood(int one, int other, long atNanos) {
        badLinks.computeIfPresent(Set.of(one, other), (link, until) -> atNanos);
    }

    /** Returns whether the link between two members was bad at or after that time. */
    public boolean badLink(int one, int other, long sinceNanos) {
        return badLinks.getOrDefault(Set.of(one, other), NEVER) >= sinceNanos;
    }

    /** Records the start of a legitimate cause of a burn. */
    public void causeBegins(long atNanos) {
        causes++;
        causedUntil = atNanos;
    }

    /** Records the end of a cause. Its effects may last longer. */
    public void causeEnds(long atNanos) {
        causes--;
        causedUntil = atNanos;
    }

    /** Returns whether a legitimate cause of a burn existed at or after the given time. */
    public boolean causeSince(long atNanos) {
        return causes > 0 || causedUntil >= atNanos;
    }

    /** Records a one-time disturbance, such as a crash, join or leave, from which the group needs time to recover. */
    public void disturbed(long atNanos) {
        calmSince = atNanos;
    }

    /** Records a disturbance that lasts until {@link #healed}. */
    public void broken(long atNanos) {
        open++;
        calmSince = atNanos;
    }

    /** Records the end of a lasting disturbance. */
    public void healed(long atNanos) {
        open--;
        calmSince = atNanos;
    }

    /** Returns when the last disturbance ended, or {@link Long#MAX_VALUE} while one lasts. */
    public long calmSinceNanos() {
        return open > 0 ? Long.MAX_VALUE : calmSince;
    }
}

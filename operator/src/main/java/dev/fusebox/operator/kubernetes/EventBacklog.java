package dev.fusebox.operator.kubernetes;

import dev.fusebox.operator.status.GroupEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * The events that wait to be written. Those about the fuse and about repairs go first and have limits of their own,
 * because a large failure causes many more events about single members. Thread-safe.
 */
final class EventBacklog {
    /** Per priority: a burn and a new epoch for each of 5000 groups. An entry takes about 200 bytes. */
    static final int CAPACITY = 10_000;
    /** Per priority and {@link #WINDOW}. */
    static final int MAX_PER_GROUP = 100;

    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final Set<String> FIRST =
            Set.of("FuseBurnt", "GroupReformed", "ActionPlanned", "ActionTaken", "NodeCordoned", "NodeUncordoned");

    private final Lane first = new Lane();
    private final Lane others = new Lane();

    /** An event of the FailureGroup with that namespace, name and UID. */
    record Entry(String namespace, String name, String uid, GroupEvent event, Instant at) {}

    private static final class Lane {
        final Queue<Entry> waiting = new ArrayDeque<>();
        private final Map<String, Integer> countsInWindow = new HashMap<>();
        private Instant windowStart = Instant.MIN;

        boolean offer(Entry entry) {
            if (entry.at().isAfter(windowStart.plus(WINDOW))) {
                windowStart = entry.at();
                countsInWindow.clear();
            }
            return waiting.size() < CAPACITY
                    && countsInWindow.merge(entry.uid(), 1, Integer::sum) <= MAX_PER_GROUP
                    && waiting.add(entry);
        }
    }

    /** Adds the event. Returns false if it exceeds a limit. */
    synchronized boolean offer(Entry entry) {
        notifyAll();
        return (FIRST.contains(entry.event().reason()) ? first : others).offer(entry);
    }

    /** Removes and returns the next event, waiting for one if necessary. */
    synchronized Entry take() throws InterruptedException {
        while (first.waiting.isEmpty() && others.waiting.isEmpty()) {
            wait();
        }
        return (first.waiting.isEmpty() ? others : first).waiting.remove();
    }

    synchronized void clear() {
        first.waiting.clear();
        others.waiting.clear();
    }
}

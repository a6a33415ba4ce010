package dev.fusebox.operator.kubernetes.events;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.status.GroupEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * The events that wait to be written. Those about the fuse and about repairs go first and have limits of their own,
 * because a large failure causes many more events about single members. A namespace in which a write fails is paused,
 * so that it holds up no other. Paused namespaces are retried in turn. Thread-safe.
 */
final class EventBacklog {
    /** Per priority: a burn and a new epoch for each of 5000 groups. An entry takes about 200 bytes. */
    static final int CAPACITY = 10_000;
    /** The part of the capacity that paused namespaces cannot fill. */
    static final int RESERVE = 1_000;
    /** Per priority and {@link #WINDOW}. */
    static final int MAX_PER_GROUP = 100;

    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final Set<String> FIRST = Set.of(
            "FuseBurnt",
            "CauseRevised",
            "GroupReformed",
            "ActionPlanned",
            "ActionTaken",
            "NodeCordoned",
            "NodeUncordoned",
            "PodLeftServices",
            "PodBackInServices");

    private final Lane first = new Lane();
    private final Lane others = new Lane();
    private final SequencedSet<String> paused = new LinkedHashSet<>();

    /**
     * An event of a FailureGroup or a workload in that namespace.
     *
     * @param failedIn the namespace in which the last write failed; for a node's event it may differ from the group's
     */
    record Entry(String namespace, Owner subject, GroupEvent event, Instant at, Optional<String> failedIn) {}

    private static final class Lane {
        final Deque<Entry> waiting = new ArrayDeque<>();
        private final Map<String, Integer> countsInWindow = new HashMap<>();
        private Instant windowStart = Instant.MIN;

        boolean offer(Entry entry, int capacity) {
            if (entry.at().isAfter(windowStart.plus(WINDOW))) {
                windowStart = entry.at();
                countsInWindow.clear();
            }
            return waiting.size() < capacity
                    && countsInWindow.merge(entry.subject().uid(), 1, Integer::sum) <= MAX_PER_GROUP
                    && waiting.add(entry);
        }

        Optional<Entry> poll(Set<String> skipped) {
            Iterator<Entry> entries = waiting.iterator();
            while (entries.hasNext()) {
                Entry entry = entries.next();
                if (!skipped.contains(entry.failedIn().orElse(entry.namespace()))) {
                    entries.remove();
                    return Optional.of(entry);
                }
            }
            return Optional.empty();
        }
    }

    /** Adds the event. Returns false if it exceeds a limit. */
    synchronized boolean offer(Entry entry) {
        if (paused.contains(entry.namespace())) {
            return lane(entry).offer(entry, CAPACITY - RESERVE);
        }
        notifyAll();
        return lane(entry).offer(entry, CAPACITY);
    }

    /** Returns an event to the front, and pauses the namespace in which its write failed. */
    synchronized void putBack(Entry entry, String failedIn) {
        paused.add(failedIn);
        lane(entry)
                .waiting
                .addFirst(new Entry(
                        entry.namespace(), entry.subject(), entry.event(), entry.at(), Optional.of(failedIn)));
    }

    /**
     * Removes and returns the next event whose namespace is not paused, waiting for one if necessary.
     *
     * @param retryMilliseconds positive; after this long without such an event, the oldest pause ends
     */
    synchronized Entry take(long retryMilliseconds) throws InterruptedException {
        Optional<Entry> next = poll();
        while (next.isEmpty()) {
            wait(paused.isEmpty() ? 0 : retryMilliseconds);
            next = poll();
            if (next.isEmpty() && !paused.isEmpty()) {
                paused.removeFirst();
                next = poll();
            }
        }
        return next.get();
    }

    synchronized void clear() {
        first.waiting.clear();
        others.waiting.clear();
        paused.clear();
    }

    private Optional<Entry> poll() {
        return first.poll(paused).or(() -> others.poll(paused));
    }

    private Lane lane(Entry entry) {
        return FIRST.contains(entry.event().reason()) ? first : others;
    }
}

package dev.fusebox.core.link;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Both halves of a perfect link to one peer, made from streams that break: messages are numbered, sent again on each new stream until a
 * cumulative acknowledgement covers them, and processed once each (Cachin, Guerraoui, Rodrigues: Reliable and Secure Distributed
 * Programming, 2011, section 2.4). As long as a stream stands it loses nothing, so there is no timer. Messages are processed as they come:
 * order is not kept, because a burn must not wait.
 *
 * <p>A message may have a topic: a newer one with the same topic takes its place, and the older is not sent again. Each message carries
 * the lowest number that still waits, so that the gaps this leaves hold up no acknowledgement. Not thread-safe.
 *
 * @param <P> what it carries
 */
public final class ReliableLink<P> {
    /** Unacknowledged messages at most. Beyond it the oldest makes room, one with a topic first: its like will be said again. */
    public static final int WINDOW = 256;

    /** So far apart the highest and the lowest number that waits may be: what the receiver keeps is bounded by it. */
    public static final int SPAN = 4_096;

    private final TreeMap<Long, PendingMessage<P>> unacknowledged = new TreeMap<>();
    private final Map<Object, Long> byTopic = new HashMap<>();
    private final TreeSet<Long> processedAhead = new TreeSet<>();
    private long lastSent;
    private long processedUpTo;

    private record PendingMessage<P>(P payload, Optional<Object> topic) {}

    /** A message with its number, and the lowest number that waits. */
    public record NumberedMessage<P>(long sequence, long floor, P payload) {}

    /**
     * Takes a message to send; the owner sends it at once if there is a stream.
     *
     * @param topic what it is about; it replaces an older message about the same
     */
    public NumberedMessage<P> offer(P payload, Optional<Object> topic) {
        topic.map(byTopic::get).ifPresent(this::forget);
        while (unacknowledged.size() >= WINDOW) {
            forget(byTopic.values().stream().min(Long::compare).orElseGet(unacknowledged::firstKey));
        }
        while (!unacknowledged.isEmpty() && lastSent + 1 - unacknowledged.firstKey() >= SPAN) {
            forget(unacknowledged.firstKey());
        }
        lastSent++;
        unacknowledged.put(lastSent, new PendingMessage<>(payload, topic));
        topic.ifPresent(t -> byTopic.put(t, lastSent));
        return new NumberedMessage<>(lastSent, unacknowledged.firstKey(), payload);
    }

    private void forget(long number) {
        Optional.ofNullable(unacknowledged.remove(number))
                .flatMap(PendingMessage::topic)
                .ifPresent(byTopic::remove);
    }

    /** The peer has processed everything up to and including this number. */
    public void acknowledged(long sequence) {
        for (Iterator<PendingMessage<P>> covered =
                        unacknowledged.headMap(sequence, true).values().iterator();
                covered.hasNext(); ) {
            covered.next().topic.ifPresent(byTopic::remove);
            covered.remove();
        }
    }

    /** Everything unacknowledged, for a stream that has just opened. */
    public List<NumberedMessage<P>> resend() {
        List<NumberedMessage<P>> messages = new ArrayList<>();
        unacknowledged.forEach((sequence, waiting) ->
                messages.add(new NumberedMessage<>(sequence, unacknowledged.firstKey(), waiting.payload)));
        return messages;
    }

    /** Whether this very message waits for its acknowledgement. */
    public boolean awaits(P payload) {
        return unacknowledged.values().stream().anyMatch(w -> w.payload.equals(payload));
    }

    /** Whether something waits for its acknowledgement. */
    public boolean hasUnacknowledged() {
        return !unacknowledged.isEmpty();
    }

    /**
     * A numbered message arrived.
     *
     * @param floor what is below is settled, whether it came or not
     * @return whether it is to be processed: it is new, and inside the window
     */
    public boolean receive(long sequence, long floor) {
        if (floor - 1 > processedUpTo && floor <= sequence) {
            processedUpTo = floor - 1;
            processedAhead.headSet(floor).clear();
            closeGaps();
        }
        if (sequence <= processedUpTo || sequence > processedUpTo + SPAN || !processedAhead.add(sequence)) {
            return false;
        }
        closeGaps();
        return true;
    }

    /** What to acknowledge: everything up to this number was processed. */
    public long processedUpTo() {
        return processedUpTo;
    }

    /** The peer's end of the link is a new one: it numbers from 1, and knows nothing of what it acknowledged before. */
    public void peerRestarted() {
        processedUpTo = 0;
        processedAhead.clear();
        List<PendingMessage<P>> pending = List.copyOf(unacknowledged.values());
        unacknowledged.clear();
        byTopic.clear();
        lastSent = 0;
        pending.forEach(waiting -> offer(waiting.payload, waiting.topic));
    }

    private void closeGaps() {
        while (!processedAhead.isEmpty() && processedAhead.first() == processedUpTo + 1) {
            processedUpTo = processedAhead.removeFirst();
        }
    }
}

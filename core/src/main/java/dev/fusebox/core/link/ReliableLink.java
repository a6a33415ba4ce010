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
 * Both halves of a perfect link to one peer, made from streams that break: messages are numbered, sent again on each
 * new stream until a cumulative acknowledgement covers them, and processed once each (Cachin, Guerraoui, Rodrigues:
 * Reliable and Secure Distributed Programming, 2011, section 2.4). An open stream loses nothing, so there is no timer.
 * Messages are processed as they arrive: order is not kept, because a burn must not wait.
 *
 * <p>A message may have a topic: a newer one with the same topic takes its place, and the older is not sent again. Each
 * message carries the lowest unacknowledged number, so that the resulting gaps do not block acknowledgements. Not
 * thread-safe.
 *
 * @param <P> the payload type
 */
public final class ReliableLink<P> {
    /**
     * Maximum number of unacknowledged messages. On overflow the oldest is dropped, preferring messages with a topic,
     * since a newer message on that topic will follow.
     */
    public static final int WINDOW = 256;

    /** Maximum range of unacknowledged sequence numbers. Bounds the receiver's memory. */
    public static final int SPAN = 4_096;

    private final TreeMap<Long, PendingMessage<P>> unacknowledged = new TreeMap<>();
    private final Map<Object, Long> byTopic = new HashMap<>();
    private final TreeSet<Long> processedAhead = new TreeSet<>();
    private long lastSent;
    private long processedUpTo;

    private record PendingMessage<P>(P payload, Optional<Object> topic) {}

    /** A message with its sequence number and the lowest unacknowledged number. */
    public record NumberedMessage<P>(long sequence, long floor, P payload) {}

    /**
     * Queues a message. The caller sends it at once if there is a stream.
     *
     * @param topic if present, the message replaces an older one with the same topic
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

    /** Records that the peer processed all messages up to and including this number. */
    public void acknowledged(long sequence) {
        for (Iterator<PendingMessage<P>> covered =
                        unacknowledged.headMap(sequence, true).values().iterator();
                covered.hasNext(); ) {
            covered.next().topic.ifPresent(byTopic::remove);
            covered.remove();
        }
    }

    /** Returns all unacknowledged messages, to send on a new stream. */
    public List<NumberedMessage<P>> resend() {
        List<NumberedMessage<P>> messages = new ArrayList<>();
        unacknowledged.forEach((sequence, waiting) ->
                messages.add(new NumberedMessage<>(sequence, unacknowledged.firstKey(), waiting.payload)));
        return messages;
    }

    /** Returns whether a message with an equal payload is unacknowledged. */
    public boolean awaits(P payload) {
        return unacknowledged.values().stream().anyMatch(w -> w.payload.equals(payload));
    }

    /** Returns whether any message is unacknowledged. */
    public boolean hasUnacknowledged() {
        return !unacknowledged.isEmpty();
    }

    /**
     * Records the arrival of a message.
     *
     * @param floor lower numbers count as processed, even if they never arrived
     * @return whether to process the message: it is new and inside the window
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

    /** Returns the number to acknowledge: all messages up to it were processed. */
    public long processedUpTo() {
        return processedUpTo;
    }

    /**
     * Resets the link after the peer lost its end. Both directions number from 1 again, and unacknowledged messages are
     * renumbered.
     */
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

package dev.fusebox.lab.sim.network;

import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.scenario.NetworkSettings;
import java.util.Arrays;

/**
 * Carries single messages over links, and decides their loss and arrival time. Messages on one link arrive in order,
 * except those chosen for reordering. Not thread-safe.
 */
public final class NetworkMedium {
    /** A reordered message is delayed by up to this multiple of the normal delay. */
    private static final int OVERTAKEN = 8;

    private final EventQueue<EventKind> events;
    private final NetworkSettings settings;
    private final NetworkFaults impairments;
    private final long seed;
    private final DirectionFault.Map directionFaults;
    private Link[][] links;
    private long worstDelayNanos;

    /** Creates a fully connected network. */
    public NetworkMedium(
            EventQueue<EventKind> events, NetworkSettings settings, NetworkFaults impairments, int members, long seed) {
        this(events, settings, impairments, members, seed, (from, to) -> DirectionFault.PLAIN);
    }

    /** Creates a fully connected network with extra loss and delay per direction. */
    public NetworkMedium(
            EventQueue<EventKind> events,
            NetworkSettings settings,
            NetworkFaults impairments,
            int members,
            long seed,
            DirectionFault.Map directionFaults) {
        this.events = events;
        this.settings = settings;
        this.impairments = impairments;
        this.seed = seed;
        this.directionFaults = directionFaults;
        this.links = new Link[members][];
        this.worstDelayNanos = settings.delayNanos() + settings.jitterNanos();
    }

    /** Returns the link for one direction, creating it on first use. */
    public Link link(int from, int to) {
        Link[] row = links[from];
        if (row == null) {
            row = new Link[links.length];
            links[from] = row;
        }
        Link link = row[to];
        if (link == null) {
            link = new Link(seed, from, to, directionFaults.between(from, to));
            row[to] = link;
        }
        return link;
    }

    /** Returns the member's outgoing links that have been used. */
    public Iterable<Link> linksFrom(int member) {
        Link[] row = links[member];
        return row == null
                ? java.util.List.of()
                : Arrays.stream(row).filter(java.util.Objects::nonNull).toList();
    }

    /** Returns the longest one-way delay so far, excluding retransmissions. */
    public long worstDelayNanos() {
        return worstDelayNanos;
    }

    boolean lost(Link link) {
        link.refresh(impairments);
        return link.lossDraws.happens(link.loss) || link.directionFault.loses(events.atNanos());
    }

    /** Draws the delay of one message. */
    long delayNanos(Link link) {
        link.refresh(impairments);
        long delay = settings.delayNanos()
                + link.delayDraws.upTo(settings.jitterNanos())
                + link.directionFault.delayNanos(events.atNanos())
                + link.lateNanos;
        worstDelayNanos = Math.max(worstDelayNanos, delay);
        return delay;
    }

    /** Sends a message once. Returns false if it is lost. */
    public boolean send(Link link, EventKind kind, long number, Object content) {
        if (lost(link)) {
            return false;
        }
        deliver(link, kind, number, content, events.atNanos() + delayNanos(link));
        return true;
    }

    /** Sends a message without content once. Returns false if it is lost. */
    public boolean send(Link link, EventKind kind, long number) {
        return send(link, kind, number, "");
    }

    /** Sends a datagram, which may be lost, duplicated or reordered. */
    void sendDatagram(Link link, EventKind kind, long number, Object content) {
        if (lost(link)) {
            return;
        }
        long at = events.atNanos() + delayNanos(link);
        if (link.delayDraws.happens(settings.reorder())) {
            long longer = link.delayDraws.upTo(OVERTAKEN * (settings.delayNanos() + settings.jitterNanos()));
            events.add(at + longer, kind, link.to, link.from, number, content);
        } else {
            deliver(link, kind, number, content, at);
        }
        if (link.delayDraws.happens(settings.duplicate())) {
            events.add(events.atNanos() + delayNanos(link), kind, link.to, link.from, number, content);
        }
    }

    void deliver(Link link, EventKind kind, long number, Object content, long atNanos) {
        // A message delayed by a fault does not block those sent after the fault: datagrams may be reordered.
        long orderly = link.lateNanos == 0 ? Math.max(atNanos, link.lastArrivalNanos) : atNanos;
        if (link.lateNanos == 0) {
            link.lastArrivalNanos = orderly;
        }
        events.add(orderly, kind, link.to, link.from, number, content);
    }

    /** Schedules the arrival after all earlier messages on the link, as a stream requires. */
    void deliverInOrder(Link link, EventKind kind, long number, Object content, long atNanos) {
        link.lastArrivalNanos = Math.max(atNanos, link.lastArrivalNanos);
        events.add(link.lastArrivalNanos, kind, link.to, link.from, number, content);
    }

    long nowNanos() {
        return events.atNanos();
    }

    void retransmitLater(Link link, long afterNanos) {
        events.add(events.atNanos() + afterNanos, EventKind.RETRANSMISSION, link.from, link.to, link.connection());
    }

    void sendAgainLater(Link link, ProbePacket segment, long afterNanos) {
        events.add(
                events.atNanos() + afterNanos, EventKind.SEGMENT_RETRY, link.from, link.to, segment.number(), segment);
    }
}

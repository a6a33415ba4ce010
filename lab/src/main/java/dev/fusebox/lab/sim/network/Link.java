package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import java.util.ArrayDeque;

/** One direction between two members, as its sending end sees it. Not thread-safe. */
public final class Link {
    /** No connection. */
    public static final long NONE = 0;

    final int from;
    final int to;
    final RandomStream lossDraws;
    final RandomStream delayDraws;
    final DirectionFault directionFault;

    /** The connection that the sender considers open. */
    private long connection = NONE;

    /** The connection that the sender is trying to open. */
    private long dialling = NONE;

    private long dialledNanos;

    /** Whether the peer's host has accepted the dialled connection; the peer's process has not answered yet. */
    public boolean hostAccepted;

    long lastArrivalNanos;
    double loss;
    long lateNanos;
    private int knownVersion;

    // Stream links only: the messages queued behind a lost segment.
    final ArrayDeque<Message> stalled = new ArrayDeque<>();
    boolean stalling;
    boolean headArrived;
    long timeoutNanos;
    long unacknowledgedSinceNanos = Long.MAX_VALUE;

    Link(long seed, int from, int to, DirectionFault directionFault) {
        this.from = from;
        this.to = to;
        this.directionFault = directionFault;
        this.lossDraws = new RandomStream(seed, RandomStream.pair(from, to), RandomPurpose.LOSS);
        this.delayDraws = new RandomStream(seed, RandomStream.pair(from, to), RandomPurpose.DELAY);
    }

    /** Returns the connection that the sender considers open. */
    public long connection() {
        return connection;
    }

    /** Returns the connection that the sender is trying to open. */
    public long dialling() {
        return dialling;
    }

    /** Returns when the current dial began. */
    public long dialledNanos() {
        return dialledNanos;
    }

    /** Closes the current connection and starts dialling a new one. */
    public void dial(long attempt, long atNanos) {
        close();
        dialling = attempt;
        dialledNanos = atNanos;
    }

    /** Replaces the current connection with an established one. */
    public void open(long established) {
        close();
        connection = established;
    }

    /** Closes the connection and drops the queued messages. */
    public void close() {
        connection = NONE;
        dialling = NONE;
        hostAccepted = false;
        stalled.clear();
        stalling = false;
        headArrived = false;
        unacknowledgedSinceNanos = Long.MAX_VALUE;
    }

    void refresh(NetworkFaults impairments) {
        if (knownVersion != impairments.version()) {
            knownVersion = impairments.version();
            loss = impairments.loss(from, to);
            lateNanos = impairments.lateNanos(from);
        }
    }
}

package dev.fusebox.load.proxy;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The way from one replica to the API server, and its faults. Each lasts until {@link #restore}. Thread-safe. */
public final class Route {
    private final Set<Connection> open = new HashSet<>();
    private State state = State.PASSING;
    private Duration latency = Duration.ZERO;
    private Duration statusLatency = Duration.ZERO;
    private int refusalCode;
    private int refusedPercent;

    private enum State {
        PASSING,
        /** No byte passes, as in a network partition. */
        CUT,
        /** Every connection is closed at once, as by a load balancer without a server. */
        DOWN
    }

    /** Holds each request back for that long. It reaches the API server even if its client has given up. */
    public synchronized void delay(Duration each) {
        latency = each;
    }

    /** Like {@link #delay}, but only for writes of a FailureGroup's status. */
    public synchronized void delayStatusWrites(Duration each) {
        statusLatency = each;
    }

    /** Answers that share of the requests with this HTTP status. */
    public synchronized void refuse(int code, int percent) {
        refusalCode = code;
        refusedPercent = percent;
    }

    /** Silences the open connections for good; {@link #restore} does not end that. New connections work. */
    public synchronized void silenceConnections() {
        open.forEach(Connection::silence);
    }

    /** Closes the open connections. New connections work. */
    public synchronized void closeConnections() {
        List.copyOf(open).forEach(Connection::abort);
    }

    /** Silences the open connections and all new ones. {@link #restore} closes them, because they have lost bytes. */
    public synchronized void cut() {
        state = State.CUT;
        silenceConnections();
    }

    /** Closes the open connections and all new ones. */
    public synchronized void takeDown() {
        state = State.DOWN;
        closeConnections();
    }

    public synchronized void restore() {
        if (state == State.CUT) {
            closeConnections();
        }
        state = State.PASSING;
        latency = Duration.ZERO;
        statusLatency = Duration.ZERO;
        refusedPercent = 0;
    }

    synchronized void opened(Connection connection) {
        open.add(connection);
        switch (state) {
            case PASSING -> {}
            case CUT -> connection.silence();
            case DOWN -> connection.abort();
        }
    }

    synchronized void closed(Connection connection) {
        open.remove(connection);
    }

    synchronized Duration latencyOf(String method, String target) {
        boolean writesStatus = !method.equals("GET") && target.matches("/apis/fusebox\\.dev/[^?]*/status(\\?.*)?");
        return writesStatus ? latency.plus(statusLatency) : latency;
    }

    /** Returns the HTTP status with which the next request is refused, if it is. */
    synchronized OptionalInt nextRefusal() {
        return ThreadLocalRandom.current().nextInt(100) < refusedPercent
                ? OptionalInt.of(refusalCode)
                : OptionalInt.empty();
    }
}

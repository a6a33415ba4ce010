package dev.fusebox.agent.peer;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Rate-limits callers from addresses that are in no roster: a TLS handshake or a signature costs the agent's only
 * thread a millisecond or more. Each address gets a small quota per second, so that one flooding address cannot use up
 * the total. Members are never limited. Remembers at most {@value #PER_SECOND} addresses. On the loop's thread.
 */
final class UnknownCallerLimit {
    /**
     * Costs about 90 ms per second. Must cover a restarted agent that has no roster yet, and is probed every second by
     * each of its 15 observers.
     */
    static final int PER_SECOND = 32;

    /** A member that has just joined may dial before this agent has the roster with its address. */
    static final int PER_ADDRESS = 8;

    private static final long SECOND_NANOS = 1_000_000_000;

    private final Predicate<InetAddress> isMember;
    private final LongSupplier clock;
    private final Map<InetAddress, Integer> admitted = new HashMap<>();
    private long beginNanos;
    private int total;

    /**
     * Creates a limit with its full quota.
     *
     * @param isMember whether a member of this agent's groups has that address
     * @param clock monotonic nanoseconds
     */
    UnknownCallerLimit(Predicate<InetAddress> isMember, LongSupplier clock) {
        this.isMember = isMember;
        this.clock = clock;
        this.beginNanos = clock.getAsLong();
    }

    /** Returns whether to serve the caller, and if so charges the quota. */
    boolean admits(SocketAddress caller) {
        if (!(caller instanceof InetSocketAddress socket) || isMember.test(socket.getAddress())) {
            return true;
        }
        long now = clock.getAsLong();
        if (now - beginNanos >= SECOND_NANOS) {
            beginNanos = now;
            total = 0;
            admitted.clear();
        }
        int before = admitted.getOrDefault(socket.getAddress(), 0);
        if (total >= PER_SECOND || before >= PER_ADDRESS) {
            return false;
        }
        total++;
        admitted.put(socket.getAddress(), before + 1);
        return true;
    }
}

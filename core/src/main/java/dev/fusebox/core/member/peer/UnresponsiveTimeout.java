package dev.fusebox.core.member.peer;

import dev.fusebox.core.time.Nanos;

/**
 * How long one subject may be silent while its host accepts connections. A process that waits for CPU time looks like a
 * frozen one, so signs of a busy node lengthen the configured timeout. Not thread-safe.
 */
final class UnresponsiveTimeout {
    /** No timeout is lengthened beyond this. */
    private static final long BUSY_NODE_NANOS = Nanos.ofMillis(10_000);

    private static final long NANOS_PER_STALL = Nanos.ofMillis(1_000);

    private final long configuredNanos;
    private long firstStreamDueNanos = Long.MIN_VALUE;
    private long warmUpEndsNanos = Long.MIN_VALUE;

    /** The recent stalls that the subject's last heartbeat reported, plus the observer's own since then. */
    private long stalls;

    UnresponsiveTimeout(long configuredNanos) {
        this.configuredNanos = configuredNanos;
    }

    /** Assumes a busy node until the first heartbeat. A new agent needs seconds for its TLS handshakes there. */
    void awaitFirstStream(long nowNanos) {
        firstStreamDueNanos = nowNanos + BUSY_NODE_NANOS;
    }

    /** Assumes a busy node at first. A new agent's handshakes can delay heartbeats without raising its lag score. */
    void allowWarmUp(long nowNanos) {
        warmUpEndsNanos = nowNanos + BUSY_NODE_NANOS;
    }

    void onHeartbeat(int lagScore) {
        firstStreamDueNanos = Long.MIN_VALUE;
        stalls = lagScore;
    }

    void onOwnStall() {
        stalls++;
    }

    /** Returns by when a probe must have requested a reply. The time for stalls follows, so that the reply can use it. */
    long replyDueNanos(long lastAliveNanos) {
        return Math.max(lastAliveNanos + configuredNanos, firstStreamDueNanos);
    }

    long expiresNanos(long lastAliveNanos) {
        long lengthenedNanos = lastAliveNanos < warmUpEndsNanos
                ? BUSY_NODE_NANOS
                : Math.min(BUSY_NODE_NANOS, configuredNanos + stalls * NANOS_PER_STALL);
        return Math.max(replyDueNanos(lastAliveNanos), lastAliveNanos + lengthenedNanos);
    }
}

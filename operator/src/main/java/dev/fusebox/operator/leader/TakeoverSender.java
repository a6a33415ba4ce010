package dev.fusebox.operator.leader;

import dev.fusebox.proto.v1.Takeover;

/** Carries the announcement of a takeover to the replica that led before. */
public interface TakeoverSender {
    /**
     * Makes one call, without blocking.
     *
     * @param address host:port of the predecessor
     * @param settled runs, on any thread, if the call need not be repeated
     */
    void send(String address, Takeover takeover, Runnable settled);
}

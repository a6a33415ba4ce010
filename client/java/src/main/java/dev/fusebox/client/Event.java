package dev.fusebox.client;

import java.util.Optional;

/**
 * An event of a group: {@code fuse-intact}, {@code fuse-burnt}, {@code member-suspected}, {@code member-refuted},
 * {@code member-failed}, {@code member-left}, {@code member-recovered}, {@code members-reported},
 * {@code link-degraded}, {@code hang-detected}, {@code hang-ended}, {@code job-waits}, {@code job-wait-ended},
 * {@code group-removed};
 * or {@code snapshot}, the group's state at the start of a stream.
 *
 * @param data the event's full payload
 * @param late whether it happened while this client was not connected; the event is then derived
 *     from a snapshot, and {@code data} is the group
 * @param heardNanos {@link System#nanoTime()} when the event was read
 */
public record Event(String name, Json data, boolean late, long heardNanos) {
    public static final String FUSE_BURNT = "fuse-burnt";
    public static final String FUSE_INTACT = "fuse-intact";
    public static final String GROUP_REMOVED = "group-removed";
    public static final String HANG_DETECTED = "hang-detected";
    public static final String HANG_ENDED = "hang-ended";
    public static final String SNAPSHOT = "snapshot";

    public String group() {
        return data.field("group").text();
    }

    public long epoch() {
        return data.field("epoch").number();
    }

    /** Returns why the fuse burnt: for {@code fuse-burnt}, and for the snapshot of a burnt group. */
    public Optional<Cause> cause() {
        return data.field("cause") instanceof Json.Fields cause ? Optional.of(Cause.of(cause)) : Optional.empty();
    }
}

package dev.fusebox.operator.health;

/**
 * Something that happened to a member's pod, as opposed to its command.
 *
 * @param kind the first word of an incident's cause, such as {@code Left} or {@code Unreachable}
 * @param detail for display
 * @param byVerdict whether other members detected it, which takes seconds
 * @param seenNanos when the operator learnt of it; monotonic
 */
record PodLoss(String uid, String name, String kind, String detail, boolean byVerdict, long seenNanos) {}

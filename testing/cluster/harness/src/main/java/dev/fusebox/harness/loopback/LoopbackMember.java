package dev.fusebox.harness.loopback;

/**
 * A member of the roster file.
 *
 * @param address on loopback, of its own
 * @param node name of a host of its own
 * @param joinedRevision of the roster
 */
public record LoopbackMember(String id, String address, String node, int joinedRevision) {}

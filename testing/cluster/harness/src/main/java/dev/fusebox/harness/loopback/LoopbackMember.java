package dev.fusebox.harness.loopback;

/**
 * A member of the roster file.
 *
 * @param address the member's own loopback address
 * @param node the name of the member's own host
 * @param joinedRevision the roster revision that added the member
 */
public record LoopbackMember(String id, String address, String node, int joinedRevision) {}

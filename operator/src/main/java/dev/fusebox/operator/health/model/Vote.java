package dev.fusebox.operator.health.model;

/**
 * The statement of one member that it cannot reach another member that it watches. The agents in the pods declare a
 * member failed on such votes. The operator keeps them with the failed member's {@link Case}, and asks the voters to
 * keep trying to reach the member, so that it has fresh evidence before a repair.
 *
 * @param observer the UID of the voter's pod
 * @param node the voter's node
 * @param zone the zone of that node; empty if it has none
 * @param counts false if the vote is unreliable, because the voter was starved of CPU, or seems to have failed itself
 */
public record Vote(String observer, String node, String zone, boolean counts) {}

package dev.fusebox.operator.health.job.recovery;

/**
 * The reason why a node that Fusebox has closed as bad takes pods again before its taint's time is over.
 *
 * @param why a clause for the event
 * @param waitedForRoom whether a pod has waited long for another node, so that further moves from this one back off
 */
public record Reopening(String why, boolean waitedForRoom) {}

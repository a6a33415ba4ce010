package dev.fusebox.operator.health.model;

/**
 * One observer's vote against a member.
 *
 * @param zone of the observer's node; empty if it has none
 * @param counts false if the observer was starved, or suspected itself
 */
public record Vote(String observer, String node, String zone, boolean counts) {}

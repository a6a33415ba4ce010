package dev.fusebox.harness.audit;

/**
 * A wrong action of the operator, or something that it left behind.
 *
 * @param disruption the disruption during which it was seen
 */
public record Violation(String disruption, String text) {}

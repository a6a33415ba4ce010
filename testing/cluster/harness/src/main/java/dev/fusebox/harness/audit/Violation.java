package dev.fusebox.harness.audit;

/**
 * Something that a careful person would not have done, or would not have left behind.
 *
 * @param happening during which it was seen
 */
public record Violation(String happening, String text) {}

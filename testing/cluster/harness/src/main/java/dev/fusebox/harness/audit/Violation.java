package dev.fusebox.e2e.life;

/**
 * Something that a careful person would not have done, or would not have left behind.
 *
 * @param happening during which it was seen
 */
public record Fault(String happening, String text) {}

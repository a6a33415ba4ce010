package dev.fusebox.measure.soak;

import java.util.function.Supplier;

/**
 * Something that people or machines do every day.
 *
 * @param name for people
 * @param course lets it happen, returns when all is well again, and tells in a few words what came of it
 */
record Disruption(String name, Supplier<String> course) {}

package dev.fusebox.measure.soak;

import java.util.function.Supplier;

/**
 * An everyday event in a cluster, such as a crash or a drain.
 *
 * @param name the name in the output
 * @param scenario causes the event, waits for the recovery, and returns a short result
 */
record Disruption(String name, Supplier<String> scenario) {}

package dev.fusebox.harness.command;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Prints progress messages with the time since the start.
 *
 * @param out usually standard error
 */
public record Progress(long startedNanos, PrintStream out) {
    public void step(String text) {
        out.printf(Locale.ROOT, "[%5.1f s] %s%n", (System.nanoTime() - startedNanos) / 1e9, text);
    }
}

package dev.fusebox.load.measure;

import java.util.Locale;

/**
 * A measured figure and its upper bound.
 *
 * @param what the figure's description
 * @param measured the figure
 * @param bound the highest acceptable value
 */
public record Bound(String what, double measured, double bound, String unit) {
    /** Returns whether the figure is within the bound. */
    public boolean met() {
        return measured <= bound;
    }

    /** Formats the figure and its bound as one line. */
    public String line() {
        return String.format(
                Locale.ROOT, "%-62s %10.1f %-4s (at most %.0f) %s", what, measured, unit, bound, met() ? "yes" : "NO");
    }
}

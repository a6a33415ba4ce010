package dev.fusebox.lab.sim.watch;

/**
 * A violation of an invariant.
 *
 * @param invariant the invariant's name
 * @param atNanos when the violation became evident
 * @param what a one-line description
 */
public record Violation(String invariant, long atNanos, String what) {
    @Override
    public String toString() {
        return "%s at %.3f s: %s".formatted(invariant, atNanos / 1e9, what);
    }
}

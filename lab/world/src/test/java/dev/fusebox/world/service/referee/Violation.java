package dev.fusebox.world.service.referee;

/** A rule that was broken in that second of a run. */
public record Violation(Rule rule, int second, String detail) {
    @Override
    public String toString() {
        return rule + " at " + second + " s: " + detail;
    }
}

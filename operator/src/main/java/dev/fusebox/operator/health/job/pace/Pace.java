package dev.fusebox.operator.health.job.pace;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * All that {@code status.pace} holds, and from which the operator's next leader goes on.
 *
 * @param usualSeconds the usual pace; empty while it is unknown
 * @param lostSeconds what all slowdowns have cost, the present one included
 * @param suspects the likeliest first
 * @param left the suspected nodes that a pod has left, the latest first
 */
public record Pace(
        Measure measure,
        OptionalDouble usualSeconds,
        Optional<Slowdown> slowdown,
        double lostSeconds,
        List<Suspect> suspects,
        List<LeftNode> left) {
    public static final Pace UNKNOWN =
            new Pace(Measure.NONE, OptionalDouble.empty(), Optional.empty(), 0, List.of(), List.of());

    /** What is counted as work. The status stores the names. */
    public enum Unit {
        COLLECTIVE,
        STEP
    }

    /**
     * How the job's work is measured. Paces are comparable only if unit and members are the same.
     *
     * @param trains whether the job makes backward passes, so that a block without any is an evaluation
     */
    public record Measure(Unit unit, int members, boolean trains) {
        static final Measure NONE = new Measure(Unit.COLLECTIVE, 0, false);
    }

    /**
     * A slowdown that goes on.
     *
     * @param seconds the present pace
     * @param resumeHash the hash of the group's resume annotation at its beginning
     */
    public record Slowdown(Instant since, double seconds, double lostSeconds, String resumeHash) {}

    /** A suspected node, and when a pod has left it. */
    public record LeftNode(String node, Instant at) {}

    /** Returns the present pace divided by the usual one; empty unless the job is slower. */
    public OptionalDouble ratio() {
        return slowdown.isPresent() && usualSeconds.isPresent()
                ? OptionalDouble.of(slowdown.get().seconds / usualSeconds.getAsDouble())
                : OptionalDouble.empty();
    }

    /** Returns whether the two differ in more than their figures. */
    boolean differsInKind(Pace other) {
        return !measure.equals(other.measure)
                || usualSeconds.isPresent() != other.usualSeconds.isPresent()
                || !slowdown.map(Slowdown::since).equals(other.slowdown.map(Slowdown::since))
                || !suspects.equals(other.suspects)
                || !left.equals(other.left);
    }

    /** Returns whether a figure differs by so much that a reader, or the next leader, would be misled. */
    boolean differsInFigures(Pace other) {
        return differs(usualSeconds.orElse(0), other.usualSeconds.orElse(0), 0.01)
                || differs(ratio().orElse(0), other.ratio().orElse(0), 0.02)
                || differs(presentLoss(), other.presentLoss(), 0.05);
    }

    private double presentLoss() {
        return slowdown.map(Slowdown::lostSeconds).orElse(0.0);
    }

    private static boolean differs(double one, double other, double share) {
        return Math.abs(one - other) > share * Math.max(one, other);
    }
}

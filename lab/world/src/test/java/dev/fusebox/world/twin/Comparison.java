package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.Excuses;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.UnattendedJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * How a job under Fusebox has fared against its twin. lab/world/README.md defines the verdicts.
 *
 * @param laterSeconds how much later than the twin it worked again, if both have completed
 * @param excuse the excuse without which it would be worse
 * @param violations what the other referees have found
 */
record Comparison(
        Plot plot, Verdict verdict, OptionalInt laterSeconds, Optional<Excuses.Kind> excuse, List<String> violations) {
    private static final int HOUR = 3_600;
    private static final int SLACK_SECONDS = 180;
    private static final int LADDER_STEPS = 4;

    /** Five failures in a row, one that no count can tell from progress, and four moves. */
    private static final int COUNTED_ATTEMPTS = 10;

    /** The last three are worse. */
    enum Verdict {
        BETTER,
        ALIKE,
        NEITHER_COMPLETES,
        EXCUSED,
        DOES_NOT_COMPLETE,
        LATER,
        HOLDS_NODES
    }

    /** Runs both sides, and passes their timelines on. */
    static Comparison run(Plot plot, String profile, Consumer<String> timelines) {
        try (Side twin = new Side(plot, Optional.empty());
                Side ours = new Side(plot, Optional.of(profile))) {
            twin.begin();
            ours.begin();
            Comparison result =
                    switch (twin.runUntil(() -> twin.now() > HOUR + LADDER_STEPS * attemptSeconds(plot))) {
                        case COMPLETED -> againstCompleted(plot, ours, twin.worksSince());
                        case FAILED -> againstFailed(plot, ours);
                        case OPEN ->
                            withoutRival(
                                    plot,
                                    ours,
                                    ours.runUntil(() -> ours.now()
                                            > plot.calmAt() + Program.TIMEOUT_SECONDS + allowedSeconds(plot)));
                    };
            timelines.accept(
                    result + "\nWithout Fusebox:" + twin.world.timeline() + "With Fusebox:" + ours.world.timeline());
            return result;
        }
    }

    private static Comparison againstCompleted(Plot plot, Side ours, int twinSeconds) {
        Excuses excuses = ours.excuses.orElseThrow();
        int due = twinSeconds + allowedSeconds(plot);
        Side.Fate fate = ours.runUntil(() -> ours.now() > due + HOUR);
        if (fate != Side.Fate.COMPLETED) {
            return worse(plot, ours, Verdict.DOES_NOT_COMPLETE, OptionalInt.empty(), excuses.lasting());
        }
        int later = ours.worksSince() - twinSeconds;
        if (ours.worksSince() <= due) {
            return new Comparison(
                    plot,
                    later < -SLACK_SECONDS ? Verdict.BETTER : Verdict.ALIKE,
                    OptionalInt.of(later),
                    Optional.empty(),
                    violations(ours));
        }
        int excused =
                excuses.seconds().values().stream().mapToInt(Integer::intValue).sum();
        return worse(
                plot,
                ours,
                Verdict.LATER,
                OptionalInt.of(later),
                excuses.seconds().entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .filter(largest -> ours.worksSince() <= due + excused));
    }

    /** Each start that the counts allow is an attempt, and so is each hand-over, which spends a retry. */
    private static Comparison againstFailed(Plot plot, Side ours) {
        FailurePolicy policy = plot.manifest().policy;
        UnattendedJob job = ours.job.orElseThrow();
        int attempts = plot.events().size() * COUNTED_ATTEMPTS + policy.backoffLimit() + policy.maxRestarts();
        Side.Fate fate = ours.runUntil(() -> ours.program.starts() > attempts
                || ours.world.now() - Math.max(ours.program.startedAt() + attemptSeconds(plot), job.job.handedOverAt)
                        > HOUR + plot.calmAt());
        return fate == Side.Fate.OPEN && !job.group.pods().isEmpty()
                ? worse(
                        plot,
                        ours,
                        Verdict.HOLDS_NODES,
                        OptionalInt.empty(),
                        ours.excuses.orElseThrow().lasting())
                : withoutRival(plot, ours, fate);
    }

    private static Comparison withoutRival(Plot plot, Side ours, Side.Fate fate) {
        return new Comparison(
                plot,
                fate == Side.Fate.COMPLETED ? Verdict.BETTER : Verdict.NEITHER_COMPLETES,
                OptionalInt.empty(),
                Optional.empty(),
                violations(ours));
    }

    private static Comparison worse(
            Plot plot, Side ours, Verdict how, OptionalInt later, Optional<Excuses.Kind> excuse) {
        return new Comparison(plot, excuse.isPresent() ? Verdict.EXCUSED : how, later, excuse, violations(ours));
    }

    private static List<String> violations(Side ours) {
        return ours.job.orElseThrow().violations();
    }

    private static int allowedSeconds(Plot plot) {
        return SLACK_SECONDS + plot.code().graceSeconds() + LADDER_STEPS * attemptSeconds(plot);
    }

    /** A failed attempt loads, crashes, and lets the other ranks save. */
    private static int attemptSeconds(Plot plot) {
        return plot.code().startSeconds() + Program.CRASH_STEP + plot.code().saveSeconds();
    }

    boolean passes() {
        return verdict.compareTo(Verdict.EXCUSED) <= 0 && violations.isEmpty();
    }

    @Override
    public String toString() {
        return verdict + excuse.map(kind -> " " + kind).orElse("")
                + (laterSeconds.isPresent() ? " %+d s".formatted(laterSeconds.getAsInt()) : "") + ", " + plot
                + (violations.isEmpty() ? "" : " " + violations);
    }
}

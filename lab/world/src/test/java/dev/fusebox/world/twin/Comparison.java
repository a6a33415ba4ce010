package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.Excuses;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.UnattendedJob;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How a job under Fusebox has fared against its twin. lab/world/README.md defines the verdicts.
 *
 * @param laterSeconds how much more time it has lost than the twin, if both have completed
 * @param lostSeconds what it has lost until its run ended, complete or not
 * @param excuse what Fusebox has lost that time to, if it is worse and that is known
 * @param actions what the operator has done
 * @param violations what the other referees have found
 */
record Comparison(
        Plot plot,
        Verdict verdict,
        OptionalInt laterSeconds,
        int lostSeconds,
        int twinsLostSeconds,
        Optional<Excuses.Kind> excuse,
        List<String> actions,
        List<String> violations) {
    private static final int HOUR = 3_600;

    /** A job is better or worse if it loses this much less or more time than its twin. */
    private static final int SLACK_SECONDS = 180;

    private static final int PROMISED_SECONDS = 600;

    private static final int LADDER_STEPS = 4;

    /** Five failures in a row, one that no count can tell from progress, and four moves. */
    private static final int COUNTED_ATTEMPTS = 10;

    /** The last three are worse. */
    enum Verdict {
        BETTER,
        ALIKE,
        NEITHER_COMPLETES,
        NEVER_COMPLETES,
        LATER,
        HOLDS_NODES
    }

    /** Runs both sides, and passes their timelines on. */
    static Comparison run(Plot plot, String profile, Consumer<String> timelines) {
        return run(plot, profile, true, timelines);
    }

    /** Does the same, with or without skipping idle time. */
    static Comparison run(Plot plot, String profile, boolean skips, Consumer<String> timelines) {
        try (Side twin = new Side(plot, Optional.empty(), skips);
                Side ours = new Side(plot, Optional.of(profile), skips)) {
            twin.begin();
            ours.begin();
            Comparison result = switch (twin.runUntil(() -> twin.now() > HOUR + LADDER_STEPS * attemptSeconds(plot))) {
                case COMPLETED -> againstCompleted(plot, ours, twin);
                case FAILED -> againstFailed(plot, ours, twin);
                case OPEN ->
                    withoutRival(
                            plot,
                            ours,
                            twin,
                            ours.runUntil(
                                    () -> ours.now() > plot.calmAt() + Program.TIMEOUT_SECONDS + ladderSeconds(plot)));
            };
            timelines.accept(
                    result + "\nWithout Fusebox:" + twin.world.timeline() + "With Fusebox:" + ours.world.timeline());
            return result;
        }
    }

    private static Comparison againstCompleted(Plot plot, Side ours, Side twin) {
        Excuses excuses = ours.excuses.orElseThrow();
        Side.Fate fate = ours.runUntil(() -> ours.now() > twin.now() + ladderSeconds(plot) + HOUR);
        if (fate != Side.Fate.COMPLETED) {
            return of(
                    plot,
                    ours,
                    twin,
                    Verdict.NEVER_COMPLETES,
                    OptionalInt.empty(),
                    excuses.lasting().or(() -> spentItsOnlyRestart(plot, ours)));
        }
        int later = ours.lostSeconds() - twin.lostSeconds();
        if (later <= SLACK_SECONDS) {
            return of(
                    plot,
                    ours,
                    twin,
                    later < -SLACK_SECONDS ? Verdict.BETTER : Verdict.ALIKE,
                    OptionalInt.of(later),
                    Optional.empty());
        }
        int excused =
                excuses.seconds().values().stream().mapToInt(Integer::intValue).sum();
        return of(
                plot,
                ours,
                twin,
                Verdict.LATER,
                OptionalInt.of(later),
                excuses.seconds().entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .filter(largest -> later <= SLACK_SECONDS + excused
                                || (later > boundSeconds(plot) && later <= boundSeconds(plot) + excused)));
    }

    private static Optional<Excuses.Kind> spentItsOnlyRestart(Plot plot, Side ours) {
        return Optional.of(Excuses.Kind.ONE_RESTART_FOR_TWO_FAULTS)
                .filter(_ -> plot.manifest() == Manifest.JOB_SET_WITH_ONE_RESTART
                        && plot.events().size() > 1
                        && ours.workload.hasFailed());
    }

    /**
     * Each start that the counts allow is an attempt, and so is each hand-over, which spends a retry. A job that saves
     * work between its failures never completes, but it does not hold its nodes for nothing.
     */
    private static Comparison againstFailed(Plot plot, Side ours, Side twin) {
        FailurePolicy policy = plot.manifest().policy;
        UnattendedJob job = ours.job.orElseThrow();
        int attempts = plot.events().size() * COUNTED_ATTEMPTS + policy.backoffLimit() + policy.maxRestarts();
        long saved = ours.program.checkpoint();
        BooleanSupplier limps = () -> ours.program.starts() > attempts
                && ours.program.checkpoint() > saved
                && ours.program.startsWithoutProgress() < COUNTED_ATTEMPTS;
        Side.Fate fate = ours.runUntil(() -> limps.getAsBoolean()
                || ours.program.startsWithoutProgress() >= attempts
                || ours.world.now() - Math.max(ours.lastStart() + attemptSeconds(plot), job.job.handedOverAt)
                        > HOUR + plot.calmAt());
        return fate == Side.Fate.OPEN
                        && !limps.getAsBoolean()
                        && !job.group.pods().isEmpty()
                ? of(
                        plot,
                        ours,
                        twin,
                        Verdict.HOLDS_NODES,
                        OptionalInt.empty(),
                        ours.excuses.orElseThrow().lasting())
                : withoutRival(plot, ours, twin, fate);
    }

    private static Comparison withoutRival(Plot plot, Side ours, Side twin, Side.Fate fate) {
        return of(
                plot,
                ours,
                twin,
                fate == Side.Fate.COMPLETED ? Verdict.BETTER : Verdict.NEITHER_COMPLETES,
                OptionalInt.empty(),
                Optional.empty());
    }

    private static Comparison of(
            Plot plot, Side ours, Side twin, Verdict verdict, OptionalInt later, Optional<Excuses.Kind> excuse) {
        return new Comparison(
                plot,
                verdict,
                later,
                ours.lostSeconds(),
                twin.lostSeconds(),
                excuse,
                ours.world.referee.actions(),
                Stream.of(
                                ours.job.orElseThrow().violations().stream(),
                                forbiddenRestart(plot, ours, twin).stream(),
                                restartForADeletion(plot, ours).stream())
                        .flatMap(found -> found)
                        .toList());
    }

    /** In a workload that allows no retry, only its controller may start a program again. */
    private static Optional<String> forbiddenRestart(Plot plot, Side ours, Side twin) {
        int allowed = Math.max(twin.program.starts(), 1 + ours.workload.createdPods() - plot.pods());
        return Optional.of("the program has started " + ours.program.starts()
                        + " times, although its workload allows no retry")
                .filter(_ -> !plot.manifest().allowsRetry() && ours.program.starts() > allowed);
    }

    private static Optional<String> restartForADeletion(Plot plot, Side ours) {
        return Optional.of("the deletion of its group has ended the program")
                .filter(_ -> plot.events().stream().allMatch(event -> event.fault() == TwinFault.GROUP_DELETED)
                        && ours.program.starts() > 1);
    }

    /** Returns how much longer a run goes on, so that a recovery can take all its steps. */
    private static int ladderSeconds(Plot plot) {
        return SLACK_SECONDS + plot.code().graceSeconds() + LADDER_STEPS * attemptSeconds(plot);
    }

    /** A failed attempt loads, crashes, and lets the other ranks save. */
    private static int attemptSeconds(Plot plot) {
        return plot.code().startSeconds()
                + Side.LATEST_DEFECT_STEP
                + plot.code().saveSeconds();
    }

    /** Returns whether the job is at most ten minutes and one start later for each fault, or had to wait for the fence. */
    boolean keepsThePromise() {
        return passes() || (violations.isEmpty() && verdict == Verdict.LATER && !exceedsTheBound());
    }

    boolean exceedsTheBound() {
        return laterSeconds.orElse(0) > boundSeconds(plot);
    }

    private static int boundSeconds(Plot plot) {
        return plot.events().size() * (PROMISED_SECONDS + plot.code().startSeconds());
    }

    /** Returns whether the job is no worse, or has an excuse. CI asks this of its own seeds. */
    boolean passes() {
        return (verdict.compareTo(Verdict.NEVER_COMPLETES) < 0 || excuse.isPresent()) && violations.isEmpty();
    }

    @Override
    public String toString() {
        return verdict
                + excuse.map(kind -> ", excused by " + kind).orElse("")
                + (laterSeconds.isPresent() ? " %+d s".formatted(laterSeconds.getAsInt()) : "")
                + " (lost %d s against %d s), ".formatted(lostSeconds, twinsLostSeconds)
                + plot
                + (violations.isEmpty() ? "" : " " + violations);
    }
}

package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.operator.rules.Removal;
import java.util.Optional;

/**
 * Why the job goes back to its controller. Pure.
 *
 * @param why one sentence
 */
public record HandOver(Kind kind, String why) {
    /** NCCL's default timeout, after which the job would have failed without Fusebox. */
    public static final long TIMEOUT_SECONDS = 600;

    public static final long LONGEST_WAIT_SECONDS = 2_700;
    private static final long EARLY_SECONDS = 120;
    private static final int DEFAULT_FAILURE_LIMIT = 5;

    /** The reasons. */
    public enum Kind {
        FATAL_CODE,
        NO_PROGRESS,
        NEEDS_NEW_PODS,
        NO_EPOCH,
        /** The commands go on as without the labels, instead of exiting. */
        FAILS_IN_GROUP
    }

    static Optional<HandOver> forFatalCode(Facts.Failed failed) {
        return failed.culprit()
                .filter(pod -> pod.command().rules().fatalCodes().contains(failed.exitCode()))
                .map(pod -> new HandOver(
                        Kind.FATAL_CODE,
                        "The workload allows no retry after exit code " + failed.exitCode() + " of " + pod.name()
                                + "."));
    }

    static Optional<HandOver> forCount(Facts facts, Facts.Failed failed) {
        History history = facts.history();
        boolean byDefault = failed.userLimit() == 0;
        int limit = byDefault ? DEFAULT_FAILURE_LIMIT : failed.userLimit();
        boolean moved = history.of(facts.epoch())
                .filter(entry -> entry.ledTo(Step.ANOTHER_NODE))
                .isPresent();
        if (history.streak() < limit || (moved && byDefault)) {
            return Optional.empty();
        }
        if (byDefault && mayWorkAlone(facts, failed)) {
            return Optional.of(new HandOver(
                    Kind.FAILS_IN_GROUP,
                    "The program has never got going with all its commands started together, also in new containers."));
        }
        return Optional.of(new HandOver(
                Kind.NO_PROGRESS,
                limit == 1
                        ? "The program has failed, and its options allow no restart."
                        : "The program has failed " + limit + " times in a row without getting further."));
    }

    /** A launcher that fails until its workers listen needs them to run on. */
    private static boolean mayWorkAlone(Facts facts, Facts.Failed failed) {
        History history = facts.history();
        return history.before(failed.attempt()).countInStreak(Step.HAND_OVER) > 0
                && history.highestStep().isEmpty()
                && history.runs().allMatch(entry -> entry.attempt().run().seconds() < TIMEOUT_SECONDS)
                && facts.pods().stream().anyMatch(pod -> pod.containers().restarts() > 0)
                && facts.pods().stream()
                        .flatMap(pod -> pod.command().wrapped().stream())
                        .noneMatch(WrappedCommand::needsRanks);
    }

    static Optional<HandOver> forNewPods(Facts facts, Facts.Failed failed) {
        return failed.culprit()
                .filter(pod -> failed.firstRestart() && failsInSetUp(failed.attempt(), facts.history()))
                .map(pod -> "The first restart of " + pod.name()
                        + " has failed sooner and with another error, so its command may need a new container.")
                .or(() -> facts.pods().stream()
                        .filter(pod -> !pod.command().supervised())
                        .findFirst()
                        .map(pod -> "The command of " + pod.name()
                                + " is not wrapped, so it would not start again with the others."))
                .filter(why -> facts.allRules(RunRules::recreatesAllPods))
                .map(why -> new HandOver(Kind.NEEDS_NEW_PODS, why));
    }

    private static boolean failsInSetUp(Attempt last, History history) {
        return last.run().step().isEmpty()
                && history.before(last)
                        .runs()
                        .limit(1)
                        .map(History.Entry::attempt)
                        .anyMatch(first -> !last.hasSameErrorAs(first)
                                && last.run().seconds() < Math.min(first.run().seconds(), History.LONG_RUN_SECONDS));
    }

    /** New pods for all are something else only while old ones hold their places. Each repeat doubles the wait. */
    static Optional<HandOver> forWait(Facts facts, Facts.Waiting waiting) {
        long first = waiting.hasSurvivor()
                        && (facts.allRules(rules -> rules.newPod().hasSpareRestart()) || survivorsMayBeAtFault(facts))
                ? EARLY_SECONDS
                : waiting.blocker().map(any -> TIMEOUT_SECONDS).orElse(LONGEST_WAIT_SECONDS);
        long limit = (long) Math.min(
                LONGEST_WAIT_SECONDS,
                Math.scalb((double) first, facts.history().standstill().handOvers()));
        if (waiting.seconds() < limit) {
            return Optional.empty();
        }
        return Optional.of(new HandOver(
                Kind.NO_EPOCH,
                "No epoch could begin for " + waiting.seconds() / 60 + " minutes"
                        + waiting.blocker().map(why -> ", because " + why).orElse("") + "."));
    }

    /** Two new pods of a rank have not reached the old ones, and the workload has a retry for each pod. */
    private static boolean survivorsMayBeAtFault(Facts facts) {
        return facts.holdUp().lost().values().stream()
                        .anyMatch(lost -> lost.ground() == Removal.Ground.NO_ANSWER
                                && lost.id().round() > 2)
                && facts.allRules(
                        rules -> rules.newPod().evictionsLeft() >= facts.pods().size());
    }
}

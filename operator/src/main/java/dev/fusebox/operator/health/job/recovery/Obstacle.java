package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.Optional;

/**
 * Why a job's pods can never start together, however long they wait, and what they do instead. The label
 * {@code fusebox.dev/run} makes each pod's command wait until the operator starts all of them as a group. When that
 * cannot happen, as when a pod has ended and is not replaced, an {@link ObstacleRule} returns this.
 *
 * @param action whether the commands exit, run as they would without Fusebox (step aside), or keep waiting because only
 *     Fusebox can give them their ranks, which are their numbers within the job
 * @param why whole sentences, with what the user can do
 * @param seconds how long the obstacle must last, so that a passing state decides nothing
 * @param untilRestart whether commands step aside only until their containers restart
 * @param ranks the pods among which the commands that step aside get their ranks; empty if they get none
 */
record Obstacle(
        Rule<?, ?> rule,
        RunAdvice.Action action,
        String why,
        long seconds,
        boolean untilRestart,
        Optional<Roster> ranks) {
    Obstacle(Rule<?, ?> rule, RunAdvice.Action action, String why, long seconds, boolean untilRestart) {
        this(rule, action, why, seconds, untilRestart, Optional.empty());
    }

    Obstacle(Rule<?, ?> rule, RunAdvice.Action action, String why, long seconds) {
        this(rule, action, why, seconds, false);
    }

    /**
     * Returns the message that tells the pod's waiting command what to do. Its exit code is, if possible, one after
     * which the pod's workload allows a retry.
     */
    RunAdvice order(PodFact pod) {
        RunAdvice.Builder order = RunAdvice.newBuilder();
        ranks.ifPresent(order::setRanks);
        return order.setAction(awaitsReport(pod) ? RunAdvice.Action.WAIT : action)
                .setReason(why)
                .setUntilRestart(untilRestart)
                .setExitCode(Exits.neutralCode(pod))
                .build();
    }

    /**
     * Returns whether the order has to wait until the pod's supervisor has reported. An agent keeps its advice, so a
     * command that needs its rank would otherwise step aside in answer to the very report that says so.
     */
    boolean awaitsReport(PodFact pod) {
        return action == RunAdvice.Action.STEP_ASIDE
                && pod.command().wrapped().flatMap(WrappedCommand::report).isEmpty();
    }

    /** Returns the event for the moment at which the obstacle takes effect; none if the commands keep waiting. */
    Optional<HealthEvent> event() {
        return switch (action) {
            case EXIT -> Optional.of(new HealthEvent.SteppedAside("The waiting commands exit with a failure. " + why));
            case STEP_ASIDE ->
                Optional.of(new HealthEvent.SteppedAside(
                        (ranks.isPresent() ? "The commands run once" : "The commands run as without the labels")
                                + ", and are only watched. " + why));
            case WAIT, UNRECOGNIZED -> Optional.empty();
        };
    }

    /** Returns the record that this rule has matched, with its action in words, for the job as a whole. */
    Actions.Match match() {
        String words = switch (action) {
            case EXIT -> "end the waiting commands";
            case STEP_ASIDE -> "run the commands without a group";
            case WAIT, UNRECOGNIZED -> "keep the commands waiting";
        };
        return new Actions.Match(rule, words, "");
    }
}

package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.Optional;

/**
 * Why a group can begin no epoch for its wrapped commands, however long they wait, and what they do instead.
 *
 * @param action whether they exit, run without their group, or keep waiting because they need their ranks from Fusebox
 * @param why whole sentences, with what the user can do
 * @param seconds how long the obstacle must last, so that a passing state decides nothing
 */
record Obstacle(Rule<?, ?> rule, RunAdvice.Action action, String why, long seconds) {

    RunAdvice order(PodFact pod) {
        return RunAdvice.newBuilder()
                .setAction(action)
                .setReason(why)
                .setExitCode(Exits.neutralCode(pod))
                .build();
    }

    /** Returns the event for the moment at which the obstacle takes effect; none if the commands keep waiting. */
    Optional<HealthEvent> event() {
        return switch (action) {
            case EXIT -> Optional.of(new HealthEvent.SteppedAside("The waiting commands exit with a failure. " + why));
            case STEP_ASIDE ->
                Optional.of(new HealthEvent.SteppedAside(
                        "The commands run as without the labels, and are only watched. " + why));
            case WAIT, UNRECOGNIZED -> Optional.empty();
        };
    }

    Actions.Match match() {
        String words =
                switch (action) {
                    case EXIT -> "end the waiting commands";
                    case STEP_ASIDE -> "run the commands without a group";
                    case WAIT, UNRECOGNIZED -> "keep the commands waiting";
                };
        return new Actions.Match(rule, words, "");
    }
}

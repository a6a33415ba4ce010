package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Removal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ladder's answer. Without a climb or a hand-over, only the commands restart.
 *
 * @param climb the pod that goes for the program's failure, before the next epoch begins
 * @param removals the pods that go because they hold the job up, also during a hand-over
 */
public record Recovery(Optional<Order> climb, List<Order> removals, Optional<HandOver> handOver) {
    public static final Recovery RESTART = new Recovery(Optional.empty(), List.of(), Optional.empty());

    /** A pod that has to go, and why. */
    public record Order(PodFact pod, Removal removal) {
        public Step step() {
            return removal.isMove() ? Step.ANOTHER_NODE : Step.NEW_POD;
        }
    }

    public Stream<Order> orders() {
        return Stream.concat(climb.stream(), removals.stream());
    }

    /** Returns the highest step that is due. */
    public Step step() {
        return handOver.isPresent()
                ? Step.HAND_OVER
                : orders().map(Order::step).max(Comparator.naturalOrder()).orElse(Step.RESTART);
    }
}

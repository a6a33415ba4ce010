package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RankOrder;
import java.util.Optional;

/**
 * An end of an epoch by the program, which a bad node can have caused.
 *
 * @param alone the pod that has caused it; empty if pods on several nodes have, or if that is unclear
 * @param ranNanos for how long the epoch had run
 */
public record Crash(long epoch, Optional<PodFact> alone, ProgramFailure failure, long atNanos, long ranNanos) {
    /**
     * Returns whether one rank alone has caused both, on one node. Its controller may have recreated the pod. Pods that
     * share a bad node crash in turn, so the same error there in the next epoch counts too.
     */
    boolean isRepeatedBy(Crash other) {
        return alone.map(PodFact::node).equals(other.alone.map(PodFact::node))
                && (alone.map(RankOrder::place).equals(other.alone.map(RankOrder::place))
                        || (other.epoch == epoch + 1 && failure.hasSameErrorAs(other.failure)));
    }
}

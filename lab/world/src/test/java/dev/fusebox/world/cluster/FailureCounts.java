package dev.fusebox.world.cluster;

import dev.fusebox.proto.v1.Blame;
import java.util.Optional;

/** The failures that one supervisor counts against {@code --restarts}. It follows {@code charge.go} in {@code run/internal/supervise}. */
final class FailureCounts {
    private static final int EXTRA_UNSETTLED = 5;

    private final int restarts;

    /** All failures since the last steady run. They decide about pauses. */
    private Counts recent = Counts.NONE;

    /** Those of them that the operator did not count. They decide about giving up. */
    private Counts counted = Counts.NONE;

    private Optional<Charge> last = Optional.empty();

    /** What the end of a command costs its pod, until the operator's blame replaces that. */
    private record Charge(long epoch, boolean own, boolean unsettled, boolean leftToOperator) {}

    private record Counts(int own, int unsettled) {
        static final Counts NONE = new Counts(0, 0);

        Counts plus(Charge settled) {
            return new Counts(own + (settled.own ? 1 : 0), unsettled + (settled.unsettled ? 1 : 0));
        }
    }

    FailureCounts(int restarts) {
        this.restarts = restarts;
    }

    /** Is called when a command has worked for ten minutes. */
    void reset() {
        recent = Counts.NONE;
        counted = Counts.NONE;
    }

    boolean mayRestart() {
        return counted.own < restarts;
    }

    /** Counts the end of a command, and returns whether a pause is due. */
    boolean charge(long epoch, boolean burntFuse, boolean isOwn, boolean hung, boolean leftToOperator) {
        Charge charge = new Charge(epoch, isOwn, (burntFuse || hung) && !isOwn, leftToOperator);
        last = Optional.of(charge);
        return (isOwn && recent.own > 0) || (charge.unsettled && recent.unsettled > 1 && !hung);
    }

    /** Settles the last charge before the next command, and returns whether the supervisor goes on. */
    boolean settle(String pod, Optional<Blame> blame, boolean operatorCountsNow) {
        last.ifPresent(seen -> {
            Charge settled = blame.filter(known -> known.getEpoch() == seen.epoch)
                    .map(known -> {
                        boolean charged = known.getChargedList().contains(pod);
                        return new Charge(seen.epoch, charged, known.getUnsettled() && !charged, seen.leftToOperator);
                    })
                    .orElse(seen);
            recent = recent.plus(settled);
            if (!seen.leftToOperator && !operatorCountsNow) {
                counted = counted.plus(settled);
            }
        });
        last = Optional.empty();
        return counted.own <= restarts && counted.unsettled - EXTRA_UNSETTLED <= restarts;
    }
}

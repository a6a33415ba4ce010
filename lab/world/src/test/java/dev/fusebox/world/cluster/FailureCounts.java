package dev.fusebox.world.cluster;

import dev.fusebox.proto.v1.Blame;
import java.util.Optional;

/** The failures that one supervisor counts against {@code --restarts}. It follows {@code charge.go} in {@code run/internal/supervise}. */
final class FailureCounts {
    private static final int EXTRA_UNSETTLED = 5;

    private final int restarts;
    private int own;
    private int unsettled;
    private Optional<Charge> last = Optional.empty();

    /** What the end of a command costs its pod, until the operator's blame replaces that. */
    private record Charge(long epoch, boolean own, boolean unsettled) {}

    FailureCounts(int restarts) {
        this.restarts = restarts;
    }

    /** Is called when a command has worked for ten minutes. */
    void reset() {
        own = 0;
        unsettled = 0;
    }

    boolean mayRestart() {
        return own < restarts;
    }

    /** Counts the end of a command, and returns whether a pause is due. */
    boolean charge(long epoch, boolean burntFuse, boolean isOwn, boolean hung) {
        Charge charge = new Charge(epoch, isOwn, (burntFuse || hung) && !isOwn);
        last = Optional.of(charge);
        return (isOwn && own > 0) || (charge.unsettled && unsettled > 1 && !hung);
    }

    /** Settles the last charge before the next command, and returns whether the supervisor goes on. */
    boolean settle(String pod, Optional<Blame> blame) {
        last.ifPresent(seen -> {
            Charge settled = blame.filter(known -> known.getEpoch() == seen.epoch)
                    .map(known -> {
                        boolean charged = known.getChargedList().contains(pod);
                        return new Charge(seen.epoch, charged, known.getUnsettled() && !charged);
                    })
                    .orElse(seen);
            own += settled.own ? 1 : 0;
            unsettled += settled.unsettled ? 1 : 0;
        });
        last = Optional.empty();
        return own <= restarts && unsettled - EXTRA_UNSETTLED <= restarts;
    }
}

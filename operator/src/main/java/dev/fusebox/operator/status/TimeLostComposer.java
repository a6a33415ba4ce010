package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.TimeLostStatus;
import dev.fusebox.operator.health.incident.Hangs;
import dev.fusebox.operator.health.incident.TimeLost;
import java.util.Optional;

/** Composes {@code status.timeLost}. The hang that has not ended is in {@code status.hang}. Pure. */
final class TimeLostComposer {
    private TimeLostComposer() {}

    static Optional<TimeLostStatus> timeLost(TimeLost lost) {
        if (lost.with(lost.hangs().with(Optional.empty())).equals(TimeLost.NONE)) {
            return Optional.empty();
        }
        TimeLostStatus status = new TimeLostStatus();
        status.interruptions = lost.interruptions();
        status.seconds = lost.seconds();
        status.memberSeconds = lost.memberSeconds();
        status.lastSeconds = lost.lastSeconds();
        status.measuredInterruptions = lost.measured() == 0 ? null : lost.measured();
        lost.ongoing().ifPresent(ongoing -> status.ongoing = interruption(ongoing));
        lost.remainder().ifPresent(rest -> status.remainder = interruption(rest));
        if (lost.hangs().count() > 0) {
            status.hangs = new TimeLostStatus.Hangs();
            status.hangs.count = lost.hangs().count();
            status.hangs.seconds = lost.hangs().seconds();
            status.hangs.recent =
                    lost.hangs().recent().stream().map(TimeLostComposer::span).toList();
        }
        return Optional.of(status);
    }

    private static TimeLostStatus.Ongoing interruption(TimeLost.Interruption interruption) {
        TimeLostStatus.Ongoing status = new TimeLostStatus.Ongoing();
        status.since = interruption.since().toString();
        status.epoch = interruption.epoch();
        status.members = interruption.members();
        status.awaitsStep = interruption.awaits() == TimeLost.End.STEP;
        status.awaitsProgress = interruption.awaits() == TimeLost.End.PROGRESS ? true : null;
        return status;
    }

    private static TimeLostStatus.Span span(Hangs.Span hang) {
        TimeLostStatus.Span status = new TimeLostStatus.Span();
        status.since = hang.since().toString();
        status.seconds = hang.seconds();
        return status;
    }
}

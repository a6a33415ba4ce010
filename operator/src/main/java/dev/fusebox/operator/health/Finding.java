package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.Blame;
import java.util.List;
import java.util.Optional;

/**
 * What caused the failures of commands in one epoch.
 *
 * @param cause for display, in the form of an incident's cause
 * @param subjects UIDs of the pods that the cause is about
 * @param error the report that counts for {@code --give-up-after}
 * @param namesError whether that report is shown as the first error; a victim's is not
 * @param charged UIDs of the pods that are charged a restart
 * @param certainty how well the evidence fits
 */
record Finding(
        String cause,
        List<String> subjects,
        Optional<CommandReport> error,
        boolean namesError,
        List<String> charged,
        Certainty certainty) {
    private static final int MAX_CAUSE = 300;

    enum Certainty {
        /** The cause is known. It is a lost pod, or a command whose supervisor gives up if it repeats. */
        SETTLED,
        /** The cause is known, but its supervisor may not count it. */
        UNSETTLED,
        /** The evidence fits more than one cause. */
        UNCLEAR
    }

    Finding {
        cause = cause.substring(0, Math.min(cause.length(), MAX_CAUSE));
    }

    /** Returns the incident with this cause, unless the burn names the same pod already. */
    Incident explain(Incident burn) {
        boolean agrees = certainty != Certainty.UNCLEAR && burn.subjects().equals(subjects) && namesError;
        return agrees ? burn : burn.with(cause, subjects);
    }

    Blame blame(Incident burn) {
        return Blame.newBuilder()
                .setEpoch(burn.epoch())
                .setCause(explain(burn).cause())
                .addAllCharged(charged)
                .setUnsettled(certainty != Certainty.SETTLED)
                .setUnclear(certainty == Certainty.UNCLEAR)
                .build();
    }
}

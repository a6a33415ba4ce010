package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;

/**
 * What caused the failures of commands in one epoch.
 *
 * @param subjects UIDs of the pods that the cause is about
 * @param error the report that counts for {@code --give-up-after}
 * @param namesError whether that report is shown as the first error; a victim's is not
 * @param charged UIDs of the pods that are charged a restart
 * @param settled whether the cause is a lost pod, or a command whose supervisor gives up if it repeats
 */
record Finding(
        Kind kind,
        List<String> subjects,
        Optional<PodLoss> loss,
        Optional<CommandReport> error,
        boolean namesError,
        List<String> charged,
        boolean settled) {
    enum Kind {
        COMMAND_FAILED,
        CONNECTIONS_CLOSED,
        POD_LOST,
        HUNG,
        UNCLEAR
    }

    /** Returns the finding in the form of a burn's cause. */
    Cause cause() {
        Cause.Builder cause = Cause.newBuilder().addAllSubjects(subjects);
        if (loss.isPresent()) {
            cause.setKind(Cause.Kind.VERDICT);
            loss.map(PodLoss::verdict)
                    .filter(v -> v != VerdictKind.UNRECOGNIZED)
                    .ifPresent(cause::setVerdict);
        } else if (kind != Kind.UNCLEAR) {
            cause.setKind(Cause.Kind.SIGNAL).setTrigger(kind == Kind.HUNG ? Cause.Trigger.HANG : Cause.Trigger.NONE);
        }
        return cause.build();
    }
}

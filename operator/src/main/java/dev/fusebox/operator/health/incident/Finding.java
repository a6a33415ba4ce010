package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Optional;

/**
 * The answer of {@link CauseRule} to which pod caused the failures of a job's commands in one epoch. It gives the
 * status the cause of the failure and the first error, which is the one that caused the others. It also tells each
 * pod's supervisor whether the failure counts against its limit of restarts ({@code --restarts}).
 *
 * @param subjects the UIDs of the pods that the cause names; for an unclear cause, up to two candidates
 * @param loss what happened to the pod, if the kind is {@link Kind#POD_LOST}
 * @param error the report that is compared with those of earlier epochs for {@code --give-up-after}, the option that
 *     ends a job which keeps failing in the same way
 * @param namesError whether users see {@code error} as the first error; false if it is only the error of a victim,
 *     which is a command that failed because of another pod
 * @param atFault the UIDs of the pods at fault, each of which uses up one restart
 * @param settled whether the failure is accounted for: a pod was lost, or the supervisor at fault counts it against its
 *     {@code --restarts}. Otherwise no such limit would end a job that fails like this for ever, so all supervisors
 *     count the failure against a separate one
 */
record Finding(
        Kind kind,
        List<String> subjects,
        Optional<PodLoss> loss,
        Optional<CommandReport> error,
        boolean namesError,
        List<String> atFault,
        boolean settled) {
    enum Kind {
        /** A process was killed, or ended with an error of its own. */
        COMMAND_FAILED,
        /** Other commands failed because the connections of one pod closed. */
        CONNECTIONS_CLOSED,
        /** A pod was deleted, was evicted, has failed, or was declared failed by its peers. */
        POD_LOST,
        /** A member hung, and a process that waited for it has failed. */
        HUNG,
        /** The evidence fits several causes, or none. */
        UNCLEAR
    }

    /**
     * Returns the finding in the form in which the agents report why an epoch ended, so that it can replace their
     * cause.
     */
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

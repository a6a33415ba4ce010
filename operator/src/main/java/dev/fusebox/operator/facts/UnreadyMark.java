package dev.fusebox.operator.facts;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fusebox's mark on a failed pod: its condition Ready is False, with a reason of Fusebox. That takes the pod out of its
 * Services. The mark is Fusebox's own word, so no other fact of a {@link PodFact} shows it.
 *
 * @param since when it was last set, by the clock of the operator that set it
 */
public record UnreadyMark(Cause cause, Instant since) {
    /** Why a pod is marked. The reasons are stored in pods, and the chart's admission policy lists them. */
    public enum Cause {
        SILENT("FuseboxPodSilent", "it answers neither its peers nor the operator"),
        CHECK_FAILED("FuseboxCheckFailed", "its agent reports that its application has failed");

        private final String reason;
        private final String why;

        Cause(String reason, String why) {
            this.reason = reason;
            this.why = why;
        }

        /** Reads the reason of a condition; empty if it is not one of Fusebox. */
        public static Optional<Cause> named(String reason) {
            return Stream.of(values())
                    .filter(cause -> cause.reason.equals(reason))
                    .findFirst();
        }

        /** Returns the reason of the pod's condition. */
        public String reason() {
            return reason;
        }

        /** Returns a clause about the pod, for users. */
        public String why() {
            return why;
        }
    }
}

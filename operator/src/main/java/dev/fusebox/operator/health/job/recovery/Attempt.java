package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One entry in a job's record of {@link Attempts}, from which the operator tells whether restarts help, and whether one
 * pod or node keeps causing failures. Most entries are runs: in a run, all the job's commands start together and go on
 * until they end. Each run has a number, its epoch. The other entries are pods that were replaced because they did not
 * answer, or that their nodes did not start.
 *
 * @param at when it ended
 * @param suspect the pod that alone has caused the end, in a way that may come from the pod or from its node
 */
public record Attempt(long epoch, Instant at, End end, Run run, Failure failure, Optional<Suspect> suspect) {

    /** What has ended an attempt. The status stores the names. */
    public enum End {
        /** The program has exited, hung, failed the health check that Fusebox runs on it, or asked for a restart. */
        FAILED,
        /**
         * Something else has ended it: a drain, a lost node, or Fusebox's limit on a pause without signs of life. Such
         * a pause may have been healthy work, so it does not count as a failure.
         */
        INTERRUPTED,
        /** The pod did not answer although its node was alive, and was replaced. Or its node did not start it. */
        UNANSWERED
    }

    /**
     * How far the program got in a run. A run that gets further than the last failed one shows that restarts help.
     * Without steps, the lengths of the two are compared.
     *
     * @param step the last training step that it reported
     * @param newStage whether its count of steps began anew during the run, as it does in a program with several stages
     */
    public record Run(long seconds, Optional<Long> step, boolean newStage) {
        public static final Run NONE = new Run(0, Optional.empty(), false);

        /** Two runs take about the same time if they differ by at most this, or by a fifth. */
        private static final long JITTER_SECONDS = 5;

        boolean outlasts(Run other) {
            return seconds - other.seconds > other.toleranceSeconds();
        }

        boolean takesAsLongAs(Run other) {
            return Math.abs(seconds - other.seconds) <= other.toleranceSeconds();
        }

        private long toleranceSeconds() {
            return Math.max(JITTER_SECONDS, seconds / 5);
        }
    }

    /**
     * The error that ended the run, in the short form that the status stores.
     *
     * @param fingerprint a hash that is equal for exceptions that differ only in numbers
     * @param exitCode 0 if it is unknown
     * @param repeats how many runs in a row have ended with this exit code at this step, which the user can limit with
     *     {@code --give-up-after}; empty unless a command has reported the error
     */
    public record Failure(int fingerprint, int exitCode, Optional<Integer> repeats) {
        public static final Failure NONE = new Failure(0, 0, Optional.empty());

        /**
         * The fingerprint of an interruption by the end of a whole container, as for lack of memory under cgroup v2.
         */
        public static final int KILLED_CONTAINER = 137;

        /** The fingerprint of a hang or a failed check, which print no error. */
        public static final int NO_ANSWER = 1;

        /** Returns whether the program may have asked for the restart, because nothing shows an error. */
        boolean mayBeRequested() {
            return !isReportedByCommand() && fingerprint != NO_ANSWER && fingerprint != KILLED_CONTAINER;
        }

        /** Returns false for a hang, a failed check, or a restart that the program has asked for. */
        boolean isReportedByCommand() {
            return repeats.isPresent();
        }

        /** Returns whether the codes are equal. An unknown exit code matches any. */
        public boolean hasExitCode(int code) {
            return exitCode == code || exitCode == 0 || code == 0;
        }
    }

    /**
     * The pod that is suspected of having caused the end, in the short form that the status stores.
     *
     * @param pod a hash of its UID
     * @param rank a hash of its place in the workload, such as its index, which its replacement shares
     */
    public record Suspect(String pod, String rank, String node) {
        public static Suspect of(PodFact pod) {
            return new Suspect(StoredFence.hash(pod.uid()), RemovalId.rankOf(pod), pod.node());
        }
    }

    /** Returns the attempt of a pod that does not answer. */
    static Attempt unanswered(long epoch, Instant at, PodFact pod) {
        return new Attempt(epoch, at, End.UNANSWERED, Run.NONE, Failure.NONE, Optional.of(Suspect.of(pod)));
    }

    boolean hasSameErrorAs(Attempt other) {
        return end == other.end
                && failure.fingerprint == other.failure.fingerprint
                && failure.hasExitCode(other.failure.exitCode);
    }

    /** Returns whether the program has failed, or its container was killed. */
    public boolean isFailure() {
        return end == End.FAILED || failure.fingerprint == Failure.KILLED_CONTAINER;
    }

    /** Returns the number of different nodes that the attempts' suspects were on. */
    static long countNodes(Stream<Attempt> attempts) {
        return attempts.flatMap(one -> one.suspect.stream())
                .map(Suspect::node)
                .distinct()
                .count();
    }

    boolean isOn(String node) {
        return suspect.filter(pod -> pod.node.equals(node)).isPresent();
    }

    /**
     * Returns whether both describe one event, of which late reports may have changed the details. A run is identified
     * by its epoch, and the entry of a pod that did not answer by that pod.
     */
    boolean isVersionOf(Attempt other) {
        return end == End.UNANSWERED || other.end == End.UNANSWERED
                ? end == other.end && suspect.equals(other.suspect)
                : epoch == other.epoch;
    }
}

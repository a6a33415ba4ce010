package dev.fusebox.operator.health.ladder;

import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Instant;
import java.util.Optional;

/**
 * One run of a job's commands, or one pod that did not answer.
 *
 * @param at when it ended
 * @param suspect the pod that alone has caused the end, in a way that may come from that pod or its node
 */
public record Attempt(long epoch, Instant at, End end, Run run, Failure failure, Optional<Suspect> suspect) {
    /** What has ended an attempt. The status stores the names. */
    public enum End {
        /** The program has exited, hung, failed its check, or asked for a restart. */
        FAILED,
        /** Anything else has, such as a drain, a lost node, or a lifeless limit that still grows. */
        INTERRUPTED,
        /** The pod did not answer on a live node, and was replaced. */
        UNANSWERED
    }

    /**
     * How far the program got.
     *
     * @param newStage whether the count of steps began anew during the run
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
     * The error, without its text.
     *
     * @param exitCode 0 if it is unknown
     * @param repeats the count of {@code --give-up-after}; empty unless a command has reported the error
     */
    public record Failure(int fingerprint, int exitCode, Optional<Integer> repeats) {
        public static final Failure NONE = new Failure(0, 0, Optional.empty());

        /** An unknown exit code matches any. */
        public boolean hasExitCode(int code) {
            return exitCode == code || exitCode == 0 || code == 0;
        }
    }

    /** A pod by the hashes of its UID and of its place in the workload. */
    public record Suspect(String pod, String rank, String node) {
        public static Suspect of(PodFact pod) {
            return new Suspect(StoredFence.hash(pod.uid()), RemovalId.rankOf(pod), pod.node());
        }
    }

    /** Returns the attempt of a pod that does not answer. */
    public static Attempt unanswered(long epoch, Instant at, PodFact pod) {
        return new Attempt(epoch, at, End.UNANSWERED, Run.NONE, Failure.NONE, Optional.of(Suspect.of(pod)));
    }

    boolean hasSameErrorAs(Attempt other) {
        return end == other.end
                && failure.fingerprint == other.failure.fingerprint
                && failure.hasExitCode(other.failure.exitCode);
    }

    public boolean isOn(String node) {
        return suspect.filter(pod -> pod.node.equals(node)).isPresent();
    }

    boolean isOfRank(String rank) {
        return suspect.filter(pod -> pod.rank.equals(rank)).isPresent();
    }

    /** Returns whether both describe one event, of which late reports may have changed the details. */
    boolean isVersionOf(Attempt other) {
        return end == End.UNANSWERED || other.end == End.UNANSWERED
                ? end == other.end && suspect.equals(other.suspect)
                : epoch == other.epoch;
    }
}

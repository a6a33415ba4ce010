package dev.fusebox.operator.facts;

import java.time.Instant;
import java.util.Optional;

/**
 * What Kubernetes knows about the container that runs a pod's command: the one that names {@code fusebox-run}, or else
 * the application's.
 *
 * @param supervised whether the container's command line names {@code fusebox-run}
 * @param running whether the container runs
 * @param terminated whether the container has ended and is not running again
 * @param gracePeriodSeconds how long the kubelet may let it run after SIGTERM, also in a deletion by force
 * @param deletion present once the pod's deletion has begun
 * @param wrapped present if a label has wrapped the command, and it has not stepped aside
 * @param aside whether {@code fusebox-run} has replaced itself with the command, as its agent reports
 * @param asideUntilRestart whether it has done so because a pod lacked the operator or its peers, and so only
 *     until its container restarts
 * @param options those of {@code fusebox-run}, as far as the pod's spec shows them
 */
public record CommandFact(
        boolean supervised,
        boolean running,
        boolean terminated,
        long gracePeriodSeconds,
        Optional<Deletion> deletion,
        Optional<WrappedCommand> wrapped,
        RunRules rules,
        boolean aside,
        boolean asideUntilRestart,
        RunOptions options) {
    /** A running container without {@code fusebox-run}. */
    public static final CommandFact PLAIN = new CommandFact(false, true, false, Optional.empty());

    /**
     * The deletion of a pod.
     *
     * @param deadline when the kubelet kills its containers, by the API server's clock
     * @param graceSeconds the time from the request to that deadline
     */
    public record Deletion(Instant deadline, long graceSeconds) {}

    /** Returns whether the pod's deletion has taken away the grace period of its spec. */
    public boolean isDeletedByForce() {
        return gracePeriodSeconds > 0
                && deletion.filter(it -> it.graceSeconds() == 0).isPresent();
    }

    /** Creates the fact for a command that no label has wrapped, in a pod without a grace period. */
    public CommandFact(boolean supervised, boolean running, boolean terminated, Optional<Deletion> deletion) {
        this(supervised, running, terminated, 0, deletion, Optional.empty(), RunRules.NONE, false);
    }

    /** Creates the fact for a command whose options are not known. */
    public CommandFact(
            boolean supervised,
            boolean running,
            boolean terminated,
            long gracePeriodSeconds,
            Optional<Deletion> deletion,
            Optional<WrappedCommand> wrapped,
            RunRules rules,
            boolean aside) {
        this(
                supervised,
                running,
                terminated,
                gracePeriodSeconds,
                deletion,
                wrapped,
                rules,
                aside,
                false,
                RunOptions.NONE);
    }

    public CommandFact with(RunRules newer) {
        return new CommandFact(
                supervised,
                running,
                terminated,
                gracePeriodSeconds,
                deletion,
                wrapped,
                newer,
                aside,
                asideUntilRestart,
                options);
    }

    /** Returns the fact with its supervisor's report, which counts only for a wrapped command. */
    public CommandFact with(RankReport report) {
        return new CommandFact(
                supervised,
                running,
                terminated,
                gracePeriodSeconds,
                deletion,
                wrapped.map(command -> command.with(report)),
                rules,
                aside,
                asideUntilRestart,
                options);
    }

    /** Returns the fact for a command that has stepped aside for its pod's life. */
    public CommandFact steppedAside() {
        return steppedAside(false);
    }

    public CommandFact steppedAside(boolean untilRestart) {
        return new CommandFact(
                false,
                running,
                terminated,
                gracePeriodSeconds,
                deletion,
                Optional.empty(),
                rules,
                true,
                untilRestart,
                RunOptions.NONE);
    }
}

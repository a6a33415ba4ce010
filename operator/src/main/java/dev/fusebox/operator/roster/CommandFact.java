package dev.fusebox.operator.roster;

import java.time.Instant;
import java.util.Optional;

/**
 * What Kubernetes knows about the container that runs a pod's command: the one that names {@code fusebox-run}, or else
 * the application's.
 *
 * @param supervised whether the container's command line names {@code fusebox-run}
 * @param running whether the container runs
 * @param terminated whether the container has ended and is not running again
 * @param deletion present once the pod's deletion has begun
 */
public record CommandFact(boolean supervised, boolean running, boolean terminated, Optional<Deletion> deletion) {
    /** A running container without {@code fusebox-run}. */
    public static final CommandFact PLAIN = new CommandFact(false, true, false, Optional.empty());

    /**
     * The deletion of a pod.
     *
     * @param deadline when the kubelet kills its containers, by the API server's clock
     * @param graceSeconds the time from the request to that deadline
     */
    public record Deletion(Instant deadline, long graceSeconds) {}
}

package dev.fusebox.world.cluster;

/**
 * A model server under a LeaderWorkerSet of two replicas.
 *
 * @param size the pods of each replica
 * @param stepTimeoutSeconds how long the leader waits for its workers before it fails
 * @param probeSeconds the period of the leader's readiness probe
 * @param probesPort whether that probe only opens a connection, which a frozen leader accepts too
 * @param hidesConnections whether the agents cannot read the server's connections, as behind a service mesh
 */
public record ServerSpec(
        Labels labels,
        int size,
        int loadSeconds,
        int stepTimeoutSeconds,
        int probeSeconds,
        boolean probesPort,
        boolean hidesConnections) {
    public static final int REPLICAS = 2;

    static final int GRACE_SECONDS = 30;

    /** How long a rank runs on after SIGTERM. */
    static final int SHUTDOWN_SECONDS = 2;

    /** What the pods ask of Fusebox. */
    public enum Labels {
        /** Nothing, in a cluster without Fusebox. */
        NONE,
        /** {@code fusebox.dev/group: serving}. */
        SERVING,
        /** That label, and {@code fusebox.dev/run}. */
        BOTH,
        /** A profile that extends {@code serving} with {@code remediation.replace}. */
        REPAIRING
    }

    public ServerSpec withoutFusebox() {
        return new ServerSpec(
                Labels.NONE, size, loadSeconds, stepTimeoutSeconds, probeSeconds, probesPort, hidesConnections);
    }

    boolean hasAgents() {
        return labels != Labels.NONE;
    }
}

package dev.fusebox.operator.roster;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The fields of a pod that the operator uses.
 *
 * @param address IP of the pod, empty before it has one
 * @param peerPort the agent's port for peers: from the container spec, until the agent reports it
 * @param peerTls whether that port accepts TLS: inferred from the pod spec, until the agent reports it
 * @param injected whether it has an agent container
 * @param ending whether its deletion has begun
 * @param evicted whether it is deleted through the Eviction API, as in a node drain
 * @param finished whether all containers except sidecars have ended and none will restart
 * @param running whether its containers have been started
 * @param ready its condition Ready
 * @param containers the state of its containers
 * @param owner the controller that replaces it
 * @param excluded whether it opted out of remediation
 * @param restartsInPlace whether its spec has the rule by which the agent restarts all containers
 */
public record PodFact(
        String uid,
        String namespace,
        String name,
        Map<String, String> labels,
        String node,
        String zone,
        String address,
        int peerPort,
        boolean peerTls,
        boolean injected,
        boolean ending,
        boolean evicted,
        boolean finished,
        boolean running,
        ConditionStatus ready,
        Containers containers,
        Owner owner,
        boolean excluded,
        boolean restartsInPlace) {
    /**
     * The state of a pod's containers.
     *
     * @param terminated whether the application's container has ended and is not running again
     * @param comingBack whether any container, including the agent, has ended and will be restarted by the kubelet
     * @param restarts the restart count of the application's container
     * @param failure why the pod failed, such as {@code Evicted}; empty if it has not failed
     * @param mayFinish whether a container can complete successfully without being restarted
     */
    public record Containers(boolean terminated, boolean comingBack, int restarts, String failure, boolean mayFinish) {
        /** Containers that are running, have never restarted, and are not meant to finish. */
        public static final Containers RUNNING = new Containers(false, false, 0, "", false);
    }

    /** The default port on which agents listen for peers. */
    public static final int DEFAULT_PEER_PORT = 7946;

    public PodFact {
        // Most pods of a cluster are in no group and resemble each other, so common strings are stored once.
        labels = labels.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(label -> label.getKey().intern(), label -> label.getValue()
                        .intern()));
        namespace = namespace.intern();
        node = node.intern();
    }

    /** Returns a copy with that zone. */
    public PodFact withZone(String where) {
        return with(where, address, peerPort, peerTls);
    }

    /** Returns a copy with that peer endpoint. */
    public PodFact listening(String host, int port, boolean tls) {
        return with(zone, host, port, tls);
    }

    private PodFact with(String where, String host, int port, boolean tls) {
        return new PodFact(
                uid,
                namespace,
                name,
                labels,
                node,
                where,
                host,
                port,
                tls,
                injected,
                ending,
                evicted,
                finished,
                running,
                ready,
                containers,
                owner,
                excluded,
                restartsInPlace);
    }

    /** Returns whether the pod is neither terminating nor finished. */
    public boolean live() {
        return !ending && !finished;
    }

    /** Returns why the pod failed; empty if it has not failed. */
    public String failure() {
        return containers.failure();
    }

    /** Returns the host:port at which the agent listens for peers. */
    public String peerAddress() {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + peerPort;
    }
}

package dev.fusebox.operator.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The fields of a pod that the operator uses.
 *
 * @param address IP of the pod, empty before it has one
 * @param peerPort the agent's port for peers: from the container spec, until the agent reports it
 * @param peerTls whether that port accepts TLS: inferred from the pod spec, until the agent reports it
 * @param injected whether it has an agent container
 * @param ending whether it ends as planned: its deletion has begun, or its node shuts down gracefully
 * @param evicted whether it is deleted through the Eviction API, as in a node drain
 * @param finished whether all containers except sidecars have ended and none will restart
 * @param running whether its containers have been started
 * @param ready its condition Ready, apart from the agent's readiness probe and the mark
 * @param containers the state of its containers
 * @param command the state of the container that runs its command
 * @param owner the controller that replaces it
 * @param excluded whether it opted out of remediation
 * @param restartsInPlace whether its spec has the rule by which the agent restarts all containers
 * @param diagnoses problems with its set-up
 * @param mark present while Fusebox keeps it out of its Services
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
        CommandFact command,
        Owner owner,
        boolean excluded,
        boolean restartsInPlace,
        Scheduling scheduling,
        List<PodDiagnosis> diagnoses,
        Optional<UnreadyMark> mark) {
    /**
     * The state of a pod's containers.
     *
     * @param terminated whether the application's container has ended and is not running again
     * @param comingBack the highest restart count among the containers, including the agent and init containers that fail at a second run,
     *     that have ended and will
     *     be restarted by the kubelet; empty if there is none
     * @param restarts the restart count of the application's container
     * @param failure why the pod failed, such as {@code Evicted}; empty if it has not failed
     * @param mayFinish whether a container can complete successfully without being restarted
     * @param unhealthyDevice whether the kubelet reports a device of a container as unhealthy
     * @param start how far the application's latest start has got
     */
    public record Containers(
            boolean terminated,
            OptionalInt comingBack,
            int restarts,
            String failure,
            boolean mayFinish,
            boolean unhealthyDevice,
            ContainerStart start) {
        /** Containers that are running, have never restarted, and are not meant to finish. */
        public static final Containers RUNNING = new Containers(false, OptionalInt.empty(), 0, "", false);

        /** Creates the state of containers without a start that is under way. */
        public Containers(
                boolean terminated,
                OptionalInt comingBack,
                int restarts,
                String failure,
                boolean mayFinish,
                boolean unhealthyDevice) {
            this(terminated, comingBack, restarts, failure, mayFinish, unhealthyDevice, ContainerStart.STARTED);
        }

        /** Creates the state of containers without an unhealthy device. */
        public Containers(boolean terminated, OptionalInt comingBack, int restarts, String failure, boolean mayFinish) {
            this(terminated, comingBack, restarts, failure, mayFinish, false);
        }

        /** Returns the restart count of each container, apart from sidecars. */
        public List<Integer> restartsOfEach() {
            return Stream.concat(Stream.of(restarts), start.rerun().otherRestarts().stream())
                    .toList();
        }

        /** Returns a count that rises with the restart of any of those containers. */
        public int restartsOfAll() {
            return restartsOfEach().stream().mapToInt(Integer::intValue).sum();
        }

        /** Returns whether the application has run, and an init container that runs again keeps it from starting. */
        public boolean isStranded() {
            return terminated && start.rerun().initFails();
        }
    }

    /** The default port on which agents listen for peers. */
    public static final int DEFAULT_PEER_PORT = 7946;

    public PodFact {
        labels = Map.copyOf(labels);
    }

    /** Returns a copy with that zone. */
    public PodFact withZone(String where) {
        return with(where, address, peerPort, peerTls, diagnoses, command);
    }

    /** Returns a copy with that peer endpoint. */
    public PodFact listening(String host, int port, boolean tls) {
        boolean same = host.equals(address) && port == peerPort && tls == peerTls;
        return same ? this : with(zone, host, port, tls, diagnoses, command);
    }

    /** Returns a copy with that diagnosis in place of the one of its kind. An empty text removes the diagnosis. */
    public PodFact withDiagnosis(PodDiagnosis.Kind kind, Optional<String> text) {
        if (diagnosis(kind).equals(text)) {
            return this;
        }
        List<PodDiagnosis> all = Stream.concat(
                        diagnoses.stream().filter(other -> other.kind() != kind),
                        text.stream().map(t -> new PodDiagnosis(kind, t)))
                .toList();
        return with(zone, address, peerPort, peerTls, all, command);
    }

    /** Returns the text of the diagnosis of that kind. */
    public Optional<String> diagnosis(PodDiagnosis.Kind kind) {
        return diagnoses.stream()
                .filter(found -> found.kind() == kind)
                .map(PodDiagnosis::text)
                .findFirst();
    }

    /** Returns a copy with that command. A pod whose command has stepped aside is never repaired. */
    public PodFact with(CommandFact newer) {
        return newer.equals(command) ? this : with(zone, address, peerPort, peerTls, diagnoses, newer);
    }

    private PodFact with(
            String where, String host, int port, boolean tls, List<PodDiagnosis> problems, CommandFact itsCommand) {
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
                itsCommand,
                owner,
                excluded || itsCommand.aside(),
                restartsInPlace,
                scheduling,
                problems,
                mark);
    }

    /** Returns a pod with the same spec that runs and is ready. */
    public PodFact asReady(boolean underEviction) {
        return new PodFact(
                uid,
                namespace,
                name,
                labels,
                node,
                zone,
                address,
                peerPort,
                peerTls,
                injected,
                /* ending= */ underEviction,
                /* evicted= */ underEviction,
                /* finished= */ false,
                /* running= */ true,
                ConditionStatus.TRUE,
                new Containers(
                        false,
                        OptionalInt.empty(),
                        0,
                        "",
                        false,
                        false,
                        containers.start().finished()),
                command,
                owner,
                excluded,
                restartsInPlace,
                scheduling,
                List.of(),
                Optional.empty());
    }

    /** Returns what is remembered of a pod that no longer exists. */
    public PodFact asDeleted() {
        return asReady(true);
    }

    /** Returns whether the pod is neither terminating nor finished. */
    public boolean live() {
        return !ending && !finished;
    }

    /**
     * Returns whether its command may step aside after a restart of its container, if all members agree. That excludes a
     * server whose controller answers a restart with new pods, because those step aside by themselves.
     */
    public boolean mayRestartAlone() {
        return command.wrapped()
                .filter(WrappedCommand::startsAlone)
                .filter(it -> switch (it.comesBack()) {
                    case NEVER -> false;
                    case SOMETIMES -> true;
                    case ALWAYS -> !command.rules().recreatesAllPods();
                })
                .isPresent();
    }

    /** Returns whether the pod would get a Service's traffic if it had no mark. */
    public boolean isReadyByItself() {
        return live() && running && containers.start().ready();
    }

    /** Returns whether the pod has ended because its command needs an agent that it lacks. */
    public boolean failedToStart() {
        return finished && !ending && diagnosis(PodDiagnosis.Kind.NEEDS_AGENT).isPresent();
    }

    /** Returns whether the pod's work is done, and its controller keeps it. */
    public boolean hasSucceeded() {
        return finished && !ending && failure().isEmpty();
    }

    /** Returns whether only the kubelet, or a deletion by force, can end the pod for its controller. */
    public boolean needsKubeletToEnd() {
        // The phase stays Running until the sidecars have ended too.
        return !finished
                || (running && !hasSucceeded())
                || command.deletion().filter(d -> d.graceSeconds() > 0).isPresent();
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

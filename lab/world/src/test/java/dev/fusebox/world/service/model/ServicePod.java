package dev.fusebox.world.service.model;

import dev.fusebox.world.cluster.SimNode;
import java.util.Optional;

/** One pod of the service, as its kubelet runs it: first the init container, then the agent, then the server. */
public final class ServicePod {
    static final int GRACE_SECONDS = 30;

    /** The kubelet kills a sidecar that outlasts the grace period by this much. */
    private static final int SIDECAR_GRACE_SECONDS = 2;

    /** The kubelet needs this long to create a sandbox, or to remove all containers for a restart in place. */
    private static final int SETUP_SECONDS = 1;

    /** A StatefulSet's ordinal. A Deployment's pod has the lowest number that its ReplicaSet had free. */
    public final int index;

    public final String name;
    public final SimNode node;
    public final ServerContainer main;
    final Role role;
    final int host;
    final int revision;
    final Optional<Container> init;
    final Optional<Sidecar> sidecar;
    final Optional<Container> companion;
    final PodObject object;
    boolean restarting;

    private final Service service;
    private final boolean initHangs;
    private boolean initDone;
    private boolean initHasCompleted;
    private boolean initHasFailed;
    private double resumesAt;
    private int terminatingSeconds;
    private boolean agentSignalled;

    /** Whether the kubelet has heard of the pod. */
    private boolean assigned;

    ServicePod(Service service, Role role, String name, int index, int revision, SimNode node, boolean initHangs) {
        this.service = service;
        this.role = role;
        this.name = name;
        this.index = index;
        this.revision = revision;
        this.node = node;
        this.initHangs = initHangs;
        host = service.world.nextHost();
        init = service.spec.start().initSeconds() > 0 && role == Role.MEMBER
                ? Optional.of(new Container(service, "prepare"))
                : Optional.empty();
        sidecar = service.hasFusebox ? Optional.of(new Sidecar(service, this)) : Optional.empty();
        main = new ServerContainer(service, this);
        companion = Optional.of(new Container(service, "companion"))
                .filter(_ -> role == Role.MEMBER && service.spec.shape().companion() != Shape.Companion.NONE);
        resumesAt = service.now() + SETUP_SECONDS;
        object = new PodObject(service, this);
    }

    /** Returns whether Kubernetes shows the pod as ready. */
    public boolean isReady() {
        return object.isReady();
    }

    /** Returns whether Kubernetes shows the pod as ready, or would do so without Fusebox's mark. */
    public boolean isReadyButForAMark() {
        return object.isReadyButForAMark();
    }

    public Optional<Mark> mark() {
        return object.mark();
    }

    /** Returns whether the pod's deletion has begun. */
    public boolean isDeleted() {
        return object.isDeleted();
    }

    /** Returns whether the node is off, or cut off from everything. */
    public boolean isOnLostNode() {
        return !node.hasPower() || node.isCutOff();
    }

    /** Returns whether the packets of clients reach the pod. */
    public boolean isReachable() {
        return service.network.connects(Optional.empty(), this);
    }

    public boolean isDamaged() {
        return service.isDamaged(this);
    }

    /** Returns whether the server answers the requests of clients, if only slowly. */
    public boolean serves() {
        return isReachable() && main.server().filter(Server::serves).isPresent();
    }

    /** Returns whether the server answers at its usual speed, and is to stay. */
    public boolean isWell() {
        return serves() && !isImpaired() && !isDeleted();
    }

    /** Returns whether the server hangs or is slow. */
    public boolean isImpaired() {
        return main.server().filter(Server::isImpaired).isPresent();
    }

    /** Returns whether the init container has failed at a second run, so that the server never starts again. */
    public boolean isStranded() {
        return initHasFailed;
    }

    /** Returns for how long the init container has run; negative if it does not run. */
    public double initSeconds() {
        return init.filter(Container::runs).map(Container::runSeconds).orElse(-1.0);
    }

    /** Returns for how long the agent has run undisturbed; negative if it does not. */
    public double agentSeconds() {
        return sidecar.map(Sidecar::agentSeconds).orElse(-1.0);
    }

    /** Returns whether the agent is stopped, or the network keeps it from its peers. */
    public boolean hasDisturbedAgent() {
        return sidecar.filter(Sidecar::isDisturbed).isPresent();
    }

    /** Stops the agent's process for that long. */
    public void stopAgent(double seconds) {
        sidecar.ifPresent(its -> its.stop(seconds));
    }

    /** Ends the agent, which comes back inside its container. */
    public void crashAgent() {
        sidecar.ifPresent(Sidecar::crash);
    }

    /** Kills the agent's container, as the OOM killer does under cgroup v2. */
    public void killAgent() {
        sidecar.filter(its -> its.container.runs()).ifPresent(its -> its.end(137, "OOMKilled", true));
        object.report();
    }

    /** Ends the server with an error. */
    public void crash() {
        main.crash();
        object.report();
    }

    /** Ends all containers with their machine. If that boots again, the pod begins with its init container. */
    void powerOff() {
        init.ifPresent(container -> container.end(255, "Unknown"));
        sidecar.ifPresent(its -> its.end(255, "Unknown", false));
        main.end(255, "Unknown");
        companion.ifPresent(container -> container.end(255, "Unknown"));
        initDone = false;
        assigned = false;
    }

    void restartInPlace() {
        init.ifPresent(Container::remove);
        sidecar.ifPresent(Sidecar::remove);
        main.remove();
        companion.ifPresent(Container::remove);
        initDone = false;
        restarting = true;
        resumesAt = service.now() + SETUP_SECONDS;
        object.report();
    }

    /** Returns whether a timer of the kubelet fires in this second. Its phase is the same in a service and its twin. */
    boolean isDueEvery(int seconds) {
        return ((long) service.now() + index) % seconds == 0;
    }

    /** Does a second's work of the kubelet, which goes on with what it knows while it lacks the API server. */
    void sync() {
        assigned |= node.reachesApi();
        if (!assigned) {
            return;
        }
        if (isDeleted() && (node.reachesApi() || terminatingSeconds > 0)) {
            terminate();
        } else if (service.now() >= resumesAt) {
            advance();
        }
        object.report();
        object.reconcile();
    }

    private void advance() {
        if (restarting) {
            restarting = false;
            sidecar.ifPresent(its -> its.container.awaitTurn());
            main.container.awaitTurn();
            companion.ifPresent(Container::awaitTurn);
        }
        if (!initDone) {
            initDone = init.map(this::initialize).orElse(true);
        }
        if (initDone) {
            sidecar.ifPresent(Sidecar::sync);
            if (main.container.runs()
                    || sidecar.map(its -> its.container.started).orElse(true)) {
                main.sync(isDamaged());
                companion.ifPresent(Container::runWithoutProbes);
            }
        }
    }

    /** Returns whether the init container has completed. */
    private boolean initialize(Container container) {
        if (!container.runs()) {
            container.started = container.tryStart();
        } else if (initHasCompleted && service.spec.shape().initRunsOnce()) {
            container.end(1, "Error");
            initHasFailed = true;
        } else if (!initHangs && container.runSeconds() >= service.initSeconds()) {
            container.end(0, "Completed");
            container.ready = true;
            initHasCompleted = true;
            return true;
        }
        return false;
    }

    /** Runs the preStop hook, stops the server, then stops the agent, and then removes the Pod. */
    private void terminate() {
        boolean hangs = main.server().filter(Server::hangs).isPresent();
        if (terminatingSeconds++ == 0) {
            sidecar.ifPresent(Sidecar::runPrestop);
            init.ifPresent(container -> container.end(143, "Error"));
            companion.ifPresent(container -> container.end(0, "Completed"));
        } else if (main.container.runs()) {
            if (!hangs || terminatingSeconds > GRACE_SECONDS) {
                main.end(hangs ? 137 : 0, hangs ? "Error" : "Completed");
                object.failed = hangs;
            }
        } else if (sidecar.filter(its -> its.container.runs()).isEmpty()) {
            sidecar.ifPresent(its -> its.end(0, "Completed", false));
            object.finish();
        } else if (!agentSignalled) {
            agentSignalled = true;
            sidecar.ifPresent(Sidecar::terminate);
        } else if (terminatingSeconds > GRACE_SECONDS + SIDECAR_GRACE_SECONDS) {
            sidecar.ifPresent(its -> its.end(137, "Error", true));
        }
    }

    @Override
    public String toString() {
        return name + " (m" + host + ")";
    }
}

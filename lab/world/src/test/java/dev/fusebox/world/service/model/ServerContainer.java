package dev.fusebox.world.service.model;

import java.util.Optional;

/** The server's container, with the kubelet's probes. */
public final class ServerContainer {
    static final int STARTUP_DELAY_SECONDS = 10;
    static final int STARTUP_PERIOD_SECONDS = 2;
    static final int READINESS_FAILURES = 3;
    static final int LIVENESS_PERIOD_SECONDS = 10;

    /** A server finds damaged data this long after its start. */
    private static final int DAMAGE_SECONDS = 2;

    final Container container;
    private final Service service;
    private final ServicePod pod;
    private Optional<Server> server = Optional.empty();
    private int seconds;
    private int missedProbes;
    private int lifelessSeconds;
    private int failedRuns;
    private boolean crashed;
    private double crashedAt = Double.NEGATIVE_INFINITY;

    ServerContainer(Service service, ServicePod pod) {
        this.pod = pod;
        this.service = service;
        container = new Container(service, "server");
    }

    /** Returns the process, while the container runs. */
    public Optional<Server> server() {
        return server;
    }

    /** Ends the server with an error. */
    public void crash() {
        fail(1);
    }

    /** Returns whether the container has crashed or failed its startup probe, and has not started again. */
    public boolean isDown() {
        return crashed;
    }

    public double crashedAt() {
        return crashedAt;
    }

    /** Returns how often the container has failed since its server last listened. */
    public int failedRuns() {
        return failedRuns;
    }

    /** Returns the length of the back-off in which the container waits, or 0. */
    public int backoffSeconds() {
        return container.backoffSeconds();
    }

    /** Does a second's work of kubelet and server. */
    void sync(boolean damaged) {
        if (pod.role == Role.PREVIEW) {
            container.failToPull();
        } else if (pod.role == Role.BACKUP) {
            container.runWithoutProbes();
        } else if (server.isPresent()) {
            run(server.get(), damaged);
        } else if (container.tryStart()) {
            server = Optional.of(new Server(service));
            container.started = !service.spec.start().hasProbe();
            seconds = 0;
            lifelessSeconds = 0;
            crashed = false;
        }
    }

    private void run(Server running, boolean damaged) {
        seconds++;
        if (damaged && seconds >= DAMAGE_SECONDS) {
            crash();
            return;
        }
        if (!damaged) {
            running.advance();
        }
        failedRuns = running.listens() ? 0 : failedRuns;
        if (!container.started) {
            probeStartup(running);
            return;
        }
        if (pod.isDueEvery(service.spec.readiness().periodSeconds)) {
            probeReadiness(running);
        }
        probeLiveness(running);
    }

    /** A slow server passes this probe. A hung one ignores SIGTERM, and is killed after the grace period. */
    private void probeLiveness(Server running) {
        int limit = service.spec.shape().livenessSeconds();
        if (limit == 0) {
            return;
        }
        if (lifelessSeconds >= limit) {
            if (!running.hangs() || ++lifelessSeconds > limit + ServicePod.GRACE_SECONDS) {
                fail(137);
            }
        } else if (pod.isDueEvery(LIVENESS_PERIOD_SECONDS)) {
            lifelessSeconds = accepts(running) && running.serves() ? 0 : lifelessSeconds + LIVENESS_PERIOD_SECONDS;
        }
    }

    private void probeStartup(Server running) {
        if (accepts(running) && seconds >= STARTUP_DELAY_SECONDS && seconds % STARTUP_PERIOD_SECONDS == 0) {
            container.started = true;
            probeReadiness(running);
        } else if (seconds >= service.spec.start().probeSeconds()) {
            fail(137);
        }
    }

    private void probeReadiness(Server running) {
        ServiceSpec.Readiness probe = service.spec.readiness();
        boolean passes = accepts(running)
                && (probe == ServiceSpec.Readiness.PORT || running.answersWithin(probe.timeoutSeconds));
        missedProbes = passes ? 0 : missedProbes + 1;
        container.ready = passes || (container.ready && missedProbes < READINESS_FAILURES);
    }

    private boolean accepts(Server running) {
        return running.listens() && !service.network.isCut(pod);
    }

    private void fail(int exitCode) {
        if (server.isPresent()) {
            end(exitCode, "Error");
            crashed = true;
            crashedAt = service.now();
            failedRuns++;
        }
    }

    void end(int exitCode, String reason) {
        container.end(exitCode, reason);
        server = Optional.empty();
    }

    void remove() {
        container.remove();
        server = Optional.empty();
        crashed = false;
    }
}

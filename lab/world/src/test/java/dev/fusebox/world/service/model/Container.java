package dev.fusebox.world.service.model;

import java.util.List;
import java.util.Optional;

/** One container as its kubelet knows it: its runs, its back-off, and its entry in the pod's status. */
final class Container {
    private static final int FIRST_BACKOFF_SECONDS = 10;
    private static final int LONGEST_BACKOFF_SECONDS = 300;
    private static final int BACKOFF_RESET_SECONDS = 600;
    private static final String RESTARTING = "RestartingAllContainers";

    boolean started;
    boolean ready;

    private final Service service;
    private final String name;
    private State state = State.WAITING;
    private Optional<String> lastEnd = Optional.empty();
    private Optional<String> endBefore = Optional.empty();
    private boolean countsNextStart;
    private int restarts;
    private double startedAt;
    private double mayStartAt;
    private int backoffSeconds;
    private int nextBackoffSeconds;

    private enum State {
        /** Waits for the containers before it. */
        WAITING,
        RUNNING,
        /** Has ended, and the kubelet has not decided about its next start. */
        TERMINATED,
        BACKING_OFF,
        WITHOUT_IMAGE,
        /** Has been removed for a restart in place. */
        REMOVED
    }

    Container(Service service, String name) {
        this.service = service;
        this.name = name;
    }

    boolean runs() {
        return state == State.RUNNING;
    }

    double runSeconds() {
        return service.now() - startedAt;
    }

    /** Returns the length of the back-off in which the container waits, or 0. */
    int backoffSeconds() {
        return state == State.BACKING_OFF ? backoffSeconds : 0;
    }

    /** Starts a container that does not run, unless it must back off. Returns whether it has started. */
    boolean tryStart() {
        if (service.now() < mayStartAt) {
            state = State.BACKING_OFF;
            return false;
        }
        restarts += countsNextStart ? 1 : 0;
        countsNextStart = true;
        state = State.RUNNING;
        ready = false;
        startedAt = service.now();
        return true;
    }

    /** Starts a container that does not run, and is ready at once. */
    void runWithoutProbes() {
        if (!runs() && tryStart()) {
            started = true;
            ready = true;
        }
    }

    void failToPull() {
        state = State.WITHOUT_IMAGE;
    }

    /** Ends the run. The first restart comes at once, and later ones after 10, 20 and up to 300 s. */
    void end(int exitCode, String reason) {
        if (!runs()) {
            return;
        }
        endBefore = lastEnd;
        lastEnd = Optional.of("{'terminated':{'exitCode':%d,'reason':'%s','startedAt':'%s','finishedAt':'%s'}}"
                .formatted(exitCode, reason, service.timestamp(startedAt), service.timestamp(service.now())));
        state = State.TERMINATED;
        started = false;
        ready = false;
        if (exitCode != 0) {
            backoffSeconds = runSeconds() > BACKOFF_RESET_SECONDS ? 0 : nextBackoffSeconds;
            nextBackoffSeconds = Math.clamp(2L * backoffSeconds, FIRST_BACKOFF_SECONDS, LONGEST_BACKOFF_SECONDS);
            mayStartAt = service.now() + backoffSeconds;
        }
    }

    /** Removes the container for a restart in place. The kubelet counts that restart at once, and keeps no times. */
    void remove() {
        if (state == State.RUNNING || state == State.TERMINATED) {
            lastEnd = Optional.of("{'terminated':{'exitCode':137,'reason':'" + RESTARTING + "'}}");
            restarts++;
            countsNextStart = false;
            state = State.REMOVED;
        }
        started = false;
        ready = false;
        mayStartAt = 0;
    }

    /** Lets a container that does not run wait for those before it. */
    void awaitTurn() {
        state = State.WAITING;
    }

    boolean hasEverRun() {
        return countsNextStart || restarts > 0;
    }

    /** Returns values that change whenever {@link #json} does, and are cheaper to compare. */
    List<Object> version() {
        return List.of(restarts, state, started, ready);
    }

    String json(boolean podHasInitContainers) {
        String current = switch (state) {
            case WAITING -> waiting(podHasInitContainers ? "PodInitializing" : "ContainerCreating");
            case RUNNING -> "{'running':{'startedAt':'" + service.timestamp(startedAt) + "'}}";
            case TERMINATED -> lastEnd.orElseThrow();
            case BACKING_OFF -> waiting("CrashLoopBackOff");
            case WITHOUT_IMAGE -> waiting("ImagePullBackOff");
            case REMOVED -> waiting(RESTARTING);
        };
        return "{'name':'%s','started':%b,'ready':%b,'restartCount':%d,'state':%s,'lastState':%s}"
                .formatted(
                        name,
                        started,
                        ready,
                        restarts,
                        current,
                        (state == State.TERMINATED ? endBefore : lastEnd).orElse("{}"));
    }

    private static String waiting(String reason) {
        return "{'waiting':{'reason':'" + reason + "'}}";
    }
}

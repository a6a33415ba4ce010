package dev.fusebox.world.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One replica of a {@link SimServer}. Its ranks meet and load, and then each request needs a step of all of them. An
 * idle replica sends nothing. A rank fails when a peer's connection closes, and the leader also when a step times out.
 */
public final class ServerReplica {
    private static final int PATIENCE_SECONDS = 2;

    /** The sensor leaves younger requests out, as in {@code run/cmd/sensor}. */
    private static final double SENSED_REQUEST_SECONDS = 0.5;

    /** A request of the operator may be this much later than its evidence. */
    private static final int IN_FLIGHT_SECONDS = 5;

    public final IndexedWorkload workload;
    final ServerSpec spec;
    final int number;
    private final List<String> violations = new ArrayList<>();
    int loadSeconds = 1;
    double failedRequests;

    private final World world;
    private final SimGroup group;
    private final Map<SimPod, ServerProbes> probes = new HashMap<>();
    private final Set<SimPod> removed = new HashSet<>();
    private final List<Program.Rank> running = new ArrayList<>();
    private final Map<Integer, Program.Rank> waiting = new TreeMap<>();

    /** The times of the requests that wait for an answer. */
    private final Deque<Double> requests = new ArrayDeque<>();

    /** The ranks that have last met, the leader first. */
    private List<Program.Rank> ranks = List.of();

    private List<ServerConnection> connections = List.of();
    private long nextConnection;
    private double loadedSeconds;
    private double blockedSeconds;
    private double healthySeconds;

    ServerReplica(World world, ServerSpec spec, int number) {
        this.world = world;
        this.spec = spec;
        this.number = number;
        group = new SimGroup(world, ServerObjects.NAMESPACE, ServerObjects.NAME + "-" + number, spec.size());
        group.server = Optional.of(this);
        world.groups.add(group);
        if (spec.labels() == ServerSpec.Labels.BOTH) {
            wrap();
        }
        workload = new IndexedWorkload(world, group, 1, FailurePolicy.unlimited(group.owner));
    }

    private void wrap() {
        int grace = ServerSpec.GRACE_SECONDS;
        SimJob job = new SimJob(world, group, new JobSettings(spec.size(), grace, grace, false, false, true));
        job.labelled = true;
        job.statesRanksUnder = Optional.of("serving");
        job.restarts = 3;
        job.agentWaitSeconds = 300;
        job.saveSeconds = OptionalDouble.of(ServerSpec.SHUTDOWN_SECONDS);
        job.onStart = this::started;
        job.onStartAlone = this::started;
    }

    void started(Program.Rank rank) {
        running.removeIf(Program.Rank::hasExited);
        running.stream()
                .map(Program.Rank::pod)
                .filter(old -> old.index() == rank.pod().index() && !old.isFrozen())
                .forEach(old -> violation("one rank twice: " + rank.pod() + " runs beside " + old));
        running.add(rank);
        waiting.put(rank.pod().index(), rank);
    }

    /** Lets the pod's rank crash, if it runs. */
    public void crash(SimPod pod) {
        running.stream().filter(rank -> rank.pod() == pod).toList().forEach(rank -> fail(rank, Crash.EXCEPTION));
    }

    private static void fail(Program.Rank rank, Crash how) {
        if (rank.isUndisturbed()) {
            rank.fail(how, OptionalLong.empty());
        }
    }

    void request() {
        requests.add(world.now());
    }

    /** Works for the time that has passed, which is long after a skip. */
    void tick(double seconds) {
        judgeRemovals();
        waiting.values().removeIf(Program.Rank::hasExited);
        if (waiting.size() == spec.size() && canCommunicate(List.copyOf(waiting.values()))) {
            meet();
        }
        if (!ranks.isEmpty()) {
            work(seconds);
        }
        while (!requests.isEmpty() && world.now() - requests.getFirst() > PATIENCE_SECONDS) {
            requests.removeFirst();
            failedRequests++;
        }
    }

    private void meet() {
        world.log("the ranks of " + group + " meet, and load");
        ranks = List.copyOf(waiting.values());
        waiting.clear();
        connections = ranks.stream()
                .skip(1)
                .map(worker -> new ServerConnection(world, nextConnection++, ranks.getFirst(), worker))
                .toList();
        loadedSeconds = 0;
        blockedSeconds = 0;
        world.wakeAfter(loadSeconds);
    }

    private void work(double seconds) {
        Program.Rank leader = ranks.getFirst();
        connections.stream().filter(ServerConnection::isClosed).forEach(closed -> {
            fail(leader, Crash.LOST_PEER);
            fail(closed.worker, Crash.LOST_PEER);
        });
        boolean blocked;
        if (isLoaded()) {
            step(leader);
            blocked = !isAnswered();
        } else {
            blocked = !canCommunicate(ranks);
            loadedSeconds += blocked ? 0 : seconds;
            loadedSeconds = loadedSeconds >= loadSeconds ? Double.POSITIVE_INFINITY : loadedSeconds;
        }
        if (blocked && blockedSeconds == 0) {
            world.wakeAfter(spec.stepTimeoutSeconds());
        }
        blockedSeconds = blocked ? blockedSeconds + seconds : 0;
        healthySeconds = !blocked && canCommunicate(ranks) ? healthySeconds + seconds : 0;
        if (blockedSeconds >= spec.stepTimeoutSeconds()) {
            fail(leader, Crash.LOST_PEER);
        }
    }

    private void step(Program.Rank leader) {
        if (isAnswered() && !requests.isEmpty() && leader.isUndisturbed()) {
            connections.forEach(ServerConnection::sendStep);
        }
        connections.forEach(ServerConnection::work);
        if (isAnswered() && leader.isUndisturbed()) {
            requests.clear();
        }
    }

    private boolean isLoaded() {
        return Double.isInfinite(loadedSeconds);
    }

    private boolean isAnswered() {
        return connections.stream().allMatch(ServerConnection::isAnswered);
    }

    private static boolean canCommunicate(List<Program.Rank> all) {
        return all.stream()
                .allMatch(rank -> rank.isUndisturbed()
                        && rank.pod().reaches(all.getFirst().pod()));
    }

    /** Returns whether a request would get its answer now. */
    boolean canAnswer() {
        return isLoaded() && healthySeconds > 0;
    }

    /** Returns whether the Service sends requests to the leader, by what the API server shows. */
    boolean isEndpoint() {
        return workload.scheduled(0).filter(SimPod::isLive).stream()
                .flatMap(pod -> world.api
                        .model
                        .stored(pod.path)
                        .at("/status/conditions")
                        .valueStream())
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    /** The leader passes its probe also while it waits for a worker. */
    boolean passesProbe(SimPod pod) {
        return isLoaded()
                && ranks.getFirst().pod() == pod
                && !ranks.getFirst().hasExited()
                && (spec.probesPort() || !pod.isFrozen());
    }

    ServerProbes probes(SimPod pod) {
        return probes.computeIfAbsent(pod, first -> new ServerProbes(world, pod, this));
    }

    /** Lets each agent's sensor take its sample, and each kubelet probe. */
    void observe(int second) {
        podsOnLiveNodes().forEach(pod -> {
            pod.agent()
                    .filter(agent -> agent.process.runs())
                    .ifPresent(agent -> agent.sense(
                            connections.stream()
                                    .filter(connection -> connection.endsIn(pod) && !spec.hidesConnections())
                                    .map(connection -> connection.seenIn(pod))
                                    .toList(),
                            requestAgeIn(pod)));
            probes(pod).probe(second);
        });
    }

    private Optional<Double> requestAgeIn(SimPod pod) {
        return requests.reversed().stream()
                .map(at -> world.now() - at)
                .filter(age -> pod.index() == 0 && age >= SENSED_REQUEST_SECONDS)
                .findFirst();
    }

    boolean rests() {
        return podsOnLiveNodes().allMatch(pod -> probes(pod).isSteady());
    }

    private Stream<SimPod> podsOnLiveNodes() {
        return world.pods.stream().filter(pod -> pod.group == group && pod.node.reachesApi() && !pod.isGone());
    }

    private void judgeRemovals() {
        for (SimPod pod : world.pods) {
            if (pod.group == group && pod.removedByOperator && removed.add(pod) && healthySeconds > IN_FLIGHT_SECONDS) {
                violation("a healthy replica is replaced: " + pod);
            }
        }
    }

    Stream<String> violations() {
        return Stream.concat(violations.stream(), group.job.stream().flatMap(job -> job.referee.violations().stream()));
    }

    private void violation(String text) {
        world.log("VIOLATION " + text);
        violations.add(text);
    }
}

package dev.fusebox.world.cluster;

import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The kubelet's readiness probes of the server and the agent in one pod. */
final class ServerProbes {
    private static final int SERVER_THRESHOLD = 3;

    private final World world;
    private final SimPod pod;
    private final ServerReplica replica;
    private final AgentProbe settings;
    private final Result server = new Result(SERVER_THRESHOLD);
    private final Result agent;

    /** Whether an attempt waits for its answer, and the agent that is to give it. */
    private boolean waits;

    private Optional<SimAgent> asked = Optional.empty();
    private int waitedSeconds;
    private boolean wasReady;
    private String changedAt;
    private String startedAt = "";

    /** The agent's probe, as {@code fusebox.readinessProbe} in the chart's {@code _pod_labels.tpl} sets it. */
    private record AgentProbe(long awaitGroupSeconds, int periodSeconds, int timeoutSeconds, int threshold) {
        static AgentProbe under(ServerSpec.Labels labels) {
            return switch (labels) {
                case SERVING -> new AgentProbe(10, 1, 3_600, 1);
                case BOTH -> new AgentProbe(Long.MAX_VALUE, 1, 3_600, 1);
                case REPAIRING, NONE -> new AgentProbe(0, 1, 3_600, 1);
            };
        }
    }

    /** A container is unready until its first success, and again after that many failures in a row. */
    private static final class Result {
        final int threshold;
        int failures;

        Result(int threshold) {
            this.threshold = threshold;
            this.failures = threshold;
        }

        void record(boolean passes) {
            failures = passes ? 0 : failures + 1;
        }

        boolean isReady() {
            return failures < threshold;
        }

        boolean isSteady() {
            return failures == 0 || !isReady();
        }
    }

    ServerProbes(World world, SimPod pod, ServerReplica replica) {
        this.world = world;
        this.pod = pod;
        this.replica = replica;
        settings = AgentProbe.under(replica.spec.labels());
        agent = new Result(settings.threshold);
        changedAt = time();
    }

    /** Makes the attempts that are due in that second. */
    void probe(int second) {
        if (!pod.applicationRuns()) {
            server.failures = SERVER_THRESHOLD;
        } else if (pod.index() > 0 || second % replica.spec.probeSeconds() == 0) {
            server.record(pod.index() > 0 || replica.passesProbe(pod));
        }
        if (!waits && replica.spec.hasAgents() && second % settings.periodSeconds == 0) {
            waits = true;
            waitedSeconds = 0;
        }
        if (waits) {
            probeAgent();
        }
    }

    /** The agent's parent keeps the port open, so an attempt waits there until an agent runs. */
    private void probeAgent() {
        if (!pod.agentContainerRuns() || waitedSeconds++ >= settings.timeoutSeconds) {
            answer(Optional.of("the agent does not answer"));
        } else if (!asked.equals(pod.agent())) {
            pod.agent().ifPresent(this::ask);
        }
    }

    private void ask(SimAgent running) {
        asked = Optional.of(running);
        running.process.after(0, () -> {
            if (waits) {
                answer(running.whyNotReady(settings.awaitGroupSeconds));
            }
        });
    }

    private void answer(Optional<String> problem) {
        boolean before = agent.isReady();
        waits = false;
        asked = Optional.empty();
        agent.record(problem.isEmpty());
        if (before != agent.isReady()) {
            world.log("the agent's probe of " + pod
                    + problem.map(why -> " fails: " + why).orElse(" passes"));
        }
    }

    /** Returns whether further attempts would change nothing. */
    boolean isSteady() {
        return server.isSteady() && agent.isSteady() && (!replica.spec.hasAgents() || pod.agentRuns());
    }

    /** Adds the results, and the times that a kubelet reports, to the status of a pod without probes. */
    String addTo(String status) {
        boolean serverIsReady = server.isReady() && pod.applicationRuns();
        boolean ready = serverIsReady && (agent.isReady() || !replica.spec.hasAgents());
        changedAt = ready == wasReady ? changedAt : time();
        wasReady = ready;
        startedAt = !pod.applicationRuns() ? "" : startedAt.isEmpty() ? time() : startedAt;
        return status.replaceFirst(
                        "'Ready','status':'\\w+'",
                        "'Ready','status':'" + (ready ? "True" : "False") + "','lastTransitionTime':'" + changedAt
                                + "'")
                .replace("'ready':true", "'ready':" + agent.isReady())
                .replace("'app',", "'app','started':" + pod.applicationRuns() + ",'ready':" + serverIsReady + ",")
                .replace(",'state':{'running':{}}}],", ",'state':{'running':{'startedAt':'" + startedAt + "'}}}],");
    }

    private String time() {
        return world.wall().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}

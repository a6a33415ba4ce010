package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.demo.network.Loopback;
import dev.fusebox.demo.network.Network;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;

/** An agent, the worker beside it, and the agent's latest view. They all end with the agent. Thread-safe. */
final class LocalPod {
    private static final Duration PERIOD = Duration.ofMillis(250);

    private final PodIdentity identity;
    private final AgentProcess agent;
    private final Network network;
    private final Worker worker;
    private volatile Optional<JsonNode> view = Optional.empty();

    private interface Task {
        void run() throws InterruptedException;
    }

    LocalPod(PodIdentity identity, AgentProcess agent, Network network, Lockstep job, HttpClient http) {
        this.identity = identity;
        this.agent = agent;
        this.network = network;
        worker = new Worker(identity.rank(), new AgentClient(http, Loopback.IP + ":" + agent.localPort()), job);
        // As in a cluster, the dashboard cannot reach an agent that is cut off.
        AgentClient health =
                new AgentClient(http, network.address(LocalOperator.HOST, identity.uid(), agent.healthPort()));
        agent.onExit(() -> network.remove(identity.uid()));
        repeat(worker::tryStep);
        repeat(() -> view = health.call("GET", "/v1/view"));
    }

    PodIdentity identity() {
        return identity;
    }

    AgentProcess agent() {
        return agent;
    }

    Optional<JsonNode> view() {
        return agent.isAlive() ? view : Optional.empty();
    }

    void inject(Fault fault) throws IOException {
        // Each fault keeps the worker from the next all-reduce.
        worker.stick();
        switch (fault) {
            case KILL -> {
                // The relays stand for the agent's own ports, so they must not accept connections after its end.
                network.remove(identity.uid());
                agent.kill();
            }
            case FREEZE -> agent.signal("STOP");
            case CUT -> network.cut(identity.uid());
            case HANG -> {}
        }
    }

    /** Undoes every fault but a kill. */
    void heal() throws IOException {
        agent.signal("CONT");
        network.heal(identity.uid());
        worker.unstick();
    }

    private void repeat(Task task) {
        Thread.startVirtualThread(() -> {
            try {
                while (agent.isAlive()) {
                    task.run();
                    Thread.sleep(PERIOD);
                }
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        });
    }
}

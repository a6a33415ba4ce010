package dev.fusebox.world.service.model;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.fusebox.agent.PodAgentInfo;
import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.world.cluster.AgentPod;
import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimAgent;
import dev.fusebox.world.cluster.SimProcess;
import dev.fusebox.world.cluster.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The agent's container, in which a real agent runs. Its application checks go to the pod's {@link Server}. */
final class Sidecar implements AgentPod {
    private static final double ANSWER_SECONDS = 0.001;

    final Container container;
    private final Service service;
    private final ServicePod pod;
    private final Path folder;
    private Optional<SimAgent> agent = Optional.empty();
    private PersistedState state = PersistedState.NONE;
    private double undisturbedSince;
    private boolean stopped;

    Sidecar(Service service, ServicePod pod) {
        this.service = service;
        this.pod = pod;
        container = new Container(service, "fusebox-agent");
        try {
            folder = Files.createTempDirectory("fusebox-world");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Does a second's work of the kubelet. The agent's startup probe passes a second after its start. */
    void sync() {
        if (isDisturbed()) {
            undisturbedSince = service.now();
        }
        if (container.runs()) {
            container.started = true;
            container.ready = true;
            if (agent.isEmpty()) {
                startAgent();
            }
        } else if (container.tryStart()) {
            startAgent();
        }
    }

    private void startAgent() {
        agent = Optional.of(new SimAgent(service.world, this));
        undisturbedSince = service.now();
    }

    /** Returns for how long the agent has run undisturbed; negative if it does not. */
    double agentSeconds() {
        return agent.isPresent() && !isDisturbed() ? service.now() - undisturbedSince : -1;
    }

    /** Returns whether the agent is stopped, or the network keeps it from its peers. */
    boolean isDisturbed() {
        return stopped || service.network.blocksPeersOf(pod) || (pod.node.hasPower() && !pod.isReachable());
    }

    /** Stops the agent's process for that long. */
    void stop(double seconds) {
        agent.filter(_ -> !stopped).ifPresent(running -> {
            stopped = true;
            running.setStopped(true);
            service.world.after(seconds, () -> agent.filter(running::equals).ifPresent(this::resume));
        });
    }

    private void resume(SimAgent running) {
        stopped = false;
        running.setStopped(false);
    }

    /** Ends the agent, but not its container. Its parent starts it again in the next second. */
    void crash() {
        if (agent.isPresent()) {
            stopProcess(true);
        }
    }

    void runPrestop() {
        agent.ifPresent(running -> running.runPrestop(0.1));
    }

    void terminate() {
        agent.ifPresentOrElse(running -> running.terminate(0.2), this::onExit);
    }

    void end(int exitCode, String reason, boolean hostStaysUp) {
        stopProcess(hostStaysUp);
        container.end(exitCode, reason);
    }

    void remove() {
        stopProcess(true);
        container.remove();
    }

    private void stopProcess(boolean hostStaysUp) {
        agent.ifPresent(running -> running.kill(hostStaysUp));
        service.world.hosts.stop(host(), hostStaysUp);
        agent.filter(_ -> stopped).ifPresent(this::resume);
        agent = Optional.empty();
    }

    void removeFiles() {
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public int host() {
        return pod.host;
    }

    @Override
    public PodAgentInfo.Pod names() {
        return new PodAgentInfo.Pod(pod.name, Service.NAME, pod.node.name);
    }

    @Override
    public PersistedState state() {
        return state;
    }

    @Override
    public void save(PersistedState newer) {
        state = newer;
    }

    @Override
    public Optional<Path> files() {
        return Optional.of(folder);
    }

    @Override
    public boolean restartsInPlace() {
        return service.spec.group().restartRule();
    }

    /** A closed port refuses a check at once. A hung or slow server lets it time out. */
    @Override
    public CheckAttempt checks(SimProcess timers) {
        return (kind, timeoutMilliseconds, ended) -> {
            double timeoutSeconds = timeoutMilliseconds / 1_000.0;
            Optional<Server> listener = pod.main.server().filter(Server::listens);
            boolean passes = listener.filter(server -> server.answersWithin(timeoutSeconds))
                    .isPresent();
            double seconds = passes || listener.isEmpty() ? ANSWER_SECONDS : timeoutSeconds;
            CheckAttempt.Result miss = listener.isEmpty() ? CheckAttempt.Result.REFUSED : CheckAttempt.Result.TIMED_OUT;
            timers.after(World.nanos(seconds), () -> ended.accept(passes ? CheckAttempt.Result.PASSED : miss));
        };
    }

    @Override
    public void onRestartExit() {
        pod.restartInPlace();
    }

    @Override
    public void onExit() {
        end(0, "Completed", true);
    }

    @Override
    public boolean hasPathTo(Replica replica) {
        return service.network.connects(replica.node, pod) && !service.network.blocksOperatorOf(pod);
    }

    @Override
    public void onSent(AgentMessage message) {
        if (message.getOrderResult().getOutcome() == OrderResult.Outcome.OBEYED) {
            service.repaired(pod, "restarts");
        }
    }
}

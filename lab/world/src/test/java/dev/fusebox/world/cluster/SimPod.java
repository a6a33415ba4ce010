package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.proto.v1.AgentMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A pod with an application and an agent, as its kubelet runs it. Its name, UID and address are the same. */
public final class SimPod {
    private static final int FIRST_BACKOFF_SECONDS = 10;
    private static final int LONGEST_BACKOFF_SECONDS = 300;

    public final SimGroup group;
    public final SimNode node;
    public final String name;
    public final String path;

    /** Whether the agent's connections to the operator are blocked. */
    public boolean operatorBlocked;

    final int host;
    PersistedState state = PersistedState.NONE;

    private final World world;
    private Optional<Path> files = Optional.empty();
    private Optional<SimAgent> agent = Optional.empty();

    /** Closes the lifeline of the running application. */
    private Optional<Runnable> application = Optional.empty();

    private boolean unhealthy;
    private boolean peersBlocked;
    private boolean terminating;
    private int starts;
    private int backoffSeconds = FIRST_BACKOFF_SECONDS;
    private String reportedStatus = "";

    SimPod(World world, SimGroup group, SimNode node) {
        this.world = world;
        this.group = group;
        this.node = node;
        this.host = world.pods.size();
        this.name = "m" + host;
        this.path = "/api/v1/namespaces/" + group.name + "/pods/" + name;
        world.api.store(path, """
                {'metadata':{'name':'%1$s','uid':'%1$s','namespace':'%2$s','labels':{'app':'%2$s'},'ownerReferences':
                  [{'apiVersion':'apps/v1','kind':'ReplicaSet','name':'%2$s','uid':'owner-%2$s','controller':true}]},
                 'spec':{'nodeName':'%3$s','containers':[{'name':'app'}],
                  'initContainers':[{'name':'fusebox-agent','restartPolicy':'Always','restartPolicyRules':[%4$s]}]},
                 'status':{'phase':'Pending'}}
                """.formatted(
                        name, group.name, node.name, group.restartsInPlace ? "{'action':'RestartAllContainers'}" : ""));
    }

    /** Returns whether the pod exists and its deletion has not begun. */
    public boolean isLive() {
        JsonNode metadata = world.api.model.stored(path).path("metadata");
        return !metadata.isMissingNode() && !metadata.has("deletionTimestamp");
    }

    boolean isGone() {
        return agent.isEmpty() && !world.api.has(path);
    }

    boolean hasStarted() {
        return starts > 0;
    }

    boolean agentRuns() {
        return agent.filter(running -> running.process.runs()).isPresent();
    }

    boolean isReachable() {
        return agentRuns() && !peersBlocked && !node.isCutOff();
    }

    boolean reachesOperator() {
        return agentRuns() && !operatorBlocked && !node.isCutOff();
    }

    /** Returns whether the application has failed in a way that its kubelet does not mend. */
    boolean isBroken() {
        return unhealthy || node.crashesApplications;
    }

    boolean isWell() {
        return isReachable() && application.isPresent() && !unhealthy;
    }

    /** Makes the application's health check fail until its next start, or succeed again. */
    public void setUnhealthy(boolean now) {
        unhealthy = now && application.isPresent();
        agent.ifPresent(running -> running.process.after(0, () -> running.setCheckFailed(unhealthy)));
    }

    /** Ends the application, which its kubelet starts again after a back-off. */
    public void crash() {
        agent.ifPresent(running -> running.process.after(0, () -> {
            if (application.isPresent()) {
                endApplication();
                running.process.after(World.nanos(backoffSeconds), () -> startApplication(running));
                backoffSeconds = Math.min(LONGEST_BACKOFF_SECONDS, 2 * backoffSeconds);
            }
        }));
    }

    public void setFrozen(boolean now) {
        world.hosts.setFrozen(host, now);
        agent.ifPresent(running -> running.process.setFrozen(now));
    }

    public void setPeersBlocked(boolean now) {
        peersBlocked = now;
        updateNetwork();
    }

    /** Asks the Eviction API to remove the pod, as a drain or a descheduler does. */
    public void evict() {
        world.api.whenUp(() -> world.api.post(path + "/eviction", Map.of()));
    }

    /** Sends a message to the operator in the agent's name. */
    public void forge(AgentMessage message) {
        agent.flatMap(SimAgent::stream).ifPresent(stream -> stream.sendToOperator(message));
    }

    void updateNetwork() {
        world.hosts.setCutOff(host, peersBlocked || node.isCutOff());
    }

    /** Ends all containers at once. */
    void kill(boolean hostStaysUp) {
        agent.ifPresent(running -> running.kill(hostStaysUp));
        world.hosts.stop(host, hostStaysUp);
        agent = Optional.empty();
        application = Optional.empty();
        unhealthy = false;
    }

    /** Does the kubelet's work. */
    void sync() {
        if (isLive()) {
            if (agent.isEmpty()) {
                agent = Optional.of(new SimAgent(world, this));
                startApplication(agent.get());
            }
            reportStatus();
        } else if (terminating) {
            kill(false);
            world.api.remove(path);
        } else {
            terminating = true;
            agent.ifPresent(running -> running.terminate(this::endApplication));
        }
    }

    void markNotReady() {
        reportedStatus = "";
        world.api.setCondition(path, "Ready", "False");
    }

    private void startApplication(SimAgent running) {
        if (terminating) {
            return;
        }
        starts++;
        application = Optional.of(running.openLifeline());
        setUnhealthy(false);
        if (node.crashesApplications) {
            running.process.after(World.nanos(20), this::crash);
        }
    }

    private void endApplication() {
        application.ifPresent(Runnable::run);
        application = Optional.empty();
    }

    private void reportStatus() {
        String status = "{'phase':'Running','podIP':'" + name + "','conditions':[{'type':'Ready','status':'"
                + (application.isPresent() ? "True" : "False")
                + "'}],'containerStatuses':[{'name':'app','restartCount':" + (starts - 1)
                + ",'state':" + (application.isPresent() ? "{'running':{}}" : "{'terminated':{'exitCode':1}}") + "}]}";
        if (!status.equals(reportedStatus)) {
            reportedStatus = status;
            world.api.mergeStatus(path, status);
        }
    }

    /** Returns the folder for the agent's record of restarts, if it can restart in place. */
    Optional<Path> files() {
        if (group.restartsInPlace && files.isEmpty()) {
            try {
                files = Optional.of(Files.createTempDirectory("fusebox-world"));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return files;
    }

    void removeFiles() {
        try {
            if (files.isPresent()) {
                MoreFiles.deleteRecursively(files.get(), RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}

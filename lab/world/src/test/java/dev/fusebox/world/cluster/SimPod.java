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
    public final SimGroup group;
    public final SimNode node;
    public final String name;
    public final String path;

    /** Whether the agent's connections to the operator are blocked. */
    public boolean operatorBlocked;

    /** Whether the kubelet reports the application's device as unhealthy. */
    public boolean unhealthyDevice;

    final int host;

    /** Whether supervisor and agent keep the lease as those of 0.3.0 do. */
    final boolean released;

    PersistedState state = PersistedState.NONE;

    private final World world;
    private Optional<Path> files = Optional.empty();
    private Optional<SimAgent> agent = Optional.empty();
    private final Application application;

    /** Whether the kubelet has started the pod's containers, and not ended them all. */
    private boolean started;

    private boolean unhealthy;
    private boolean peersBlocked;
    private boolean frozen;
    private boolean agentStopped;
    private boolean terminating;
    private String reportedStatus = "";

    SimPod(World world, SimGroup group, SimNode node) {
        this.world = world;
        this.group = group;
        this.node = node;
        this.host = world.pods.size();
        this.name = "m" + host;
        this.released = group.job.filter(job -> job.releasedPods.test(host)).isPresent();
        this.path = "/api/v1/namespaces/" + group.name + "/pods/" + name;
        this.application = group.job
                .<Application>map(job -> new SupervisedApplication(world, this, job))
                .orElseGet(() -> new PlainApplication(world, this));
        String containers = group.job
                .map(job -> "'containers':[{'name':'app','command':['/fusebox/bin/fusebox-run','--','train']"
                        + (job.labelled ? ",'env':[{'name':'FUSEBOX_RUN_OPTIONS'}]" : "") + "}],"
                        + "'terminationGracePeriodSeconds':" + job.settings.terminationGraceSeconds())
                .orElse("'containers':[{'name':'app'}]");
        String rules = group.restartsInPlace ? "{'action':'RestartAllContainers'}" : "";
        world.api.store(path, """
                {'metadata':{'name':'%1$s','uid':'%1$s','namespace':'%2$s','labels':{'app':'%2$s'%6$s},
                  'finalizers':[%8$s],'ownerReferences':
                  [{'apiVersion':'apps/v1','kind':'%7$s','name':'%2$s','uid':'owner-%2$s','controller':true}]},
                 'spec':{'nodeName':'%3$s',%5$s,
                  'initContainers':[{'name':'fusebox-agent','restartPolicy':'Always','restartPolicyRules':[%4$s]}]},
                 'status':{'phase':'Pending'}}
                """.formatted(
                        name,
                        group.name,
                        node.name,
                        rules,
                        containers,
                        group.owner.labels,
                        group.owner.kind,
                        group.owner.finalizers()));
    }

    /** Returns whether the pod exists and its deletion has not begun. */
    public boolean isLive() {
        JsonNode metadata = world.api.model.stored(path).path("metadata");
        return !metadata.isMissingNode() && !metadata.has("deletionTimestamp");
    }

    /** Returns whether the Pod is gone, or has failed and waits only for its finalizer. */
    boolean isReplaceable() {
        JsonNode pod = world.api.model.stored(path);
        return pod.isMissingNode()
                || (pod.at("/metadata/deletionGracePeriodSeconds").asLong(1) == 0
                        && pod.at("/status/phase").asText().equals("Failed"));
    }

    boolean isGone() {
        return !started && !world.api.has(path);
    }

    boolean hasStarted() {
        return application.starts() > 0;
    }

    /** Returns whether the kubelet has begun to end the pod. */
    public boolean isTerminating() {
        return terminating;
    }

    Optional<SimAgent> agent() {
        return agent;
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

    /** Returns whether a message of the operator's leader would reach the agent now. */
    boolean hearsLeader() {
        Optional<AgentStream> stream = agent.flatMap(SimAgent::stream);
        return reachesOperator()
                && world.operators
                        .leader()
                        .flatMap(leader -> stream.filter(leader::isAttached))
                        .isPresent();
    }

    /** Returns whether the application has failed in a way that its kubelet does not mend. */
    boolean isBroken() {
        return unhealthy || node.crashesApplications;
    }

    boolean isWell() {
        return isReachable() && application.runs() && !unhealthy;
    }

    /** Makes the application's health check fail until its next start, or succeed again. */
    public void setUnhealthy(boolean now) {
        if (now) {
            world.referee.planned.onFault(this);
        }
        unhealthy = now && application.runs();
        agent.ifPresent(running -> running.process.after(0, () -> running.setCheckFailed(unhealthy)));
    }

    /** Ends the application, which its kubelet starts again after a back-off. */
    public void crash() {
        world.referee.planned.onFault(this);
        application.crash();
    }

    public void setFrozen(boolean now) {
        frozen = now;
        application.setFrozen(now);
        updateAgentFrozen();
    }

    public void setAgentStopped(boolean now) {
        agentStopped = now;
        updateAgentFrozen();
    }

    private void updateAgentFrozen() {
        world.hosts.setFrozen(host, frozen || agentStopped);
        agent.ifPresent(running -> running.process.setFrozen(frozen || agentStopped));
    }

    /** Kills the agent alone. Its kubelet starts it again after that time, unless the pod terminates. */
    public void killAgent(double seconds) {
        if (agent.isPresent()) {
            endAgent(true);
            world.after(seconds, () -> {
                if (started && agent.isEmpty() && !terminating) {
                    agent = Optional.of(new SimAgent(world, this));
                    updateAgentFrozen();
                    setUnhealthy(unhealthy);
                }
            });
        }
    }

    void endAgent(boolean hostStaysUp) {
        agent.ifPresent(running -> running.kill(hostStaysUp));
        world.hosts.stop(host, hostStaysUp);
        agent = Optional.empty();
        agentStopped = false;
    }

    public void setPeersBlocked(boolean now) {
        peersBlocked = now;
        updateNetwork();
    }

    /** Asks the Eviction API to remove the pod, as a drain or a descheduler does. */
    public void evict() {
        world.api.whenUp(() -> {
            if (isLive() && !group.refusesEvictions()) {
                world.operators.delayWatches(world.planned.nextDouble(world.timing.watchSeconds));
            }
            world.api.post(path + "/eviction", Map.of());
        });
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
        endAgent(hostStaysUp);
        application.kill();
        setFrozen(false);
        started = false;
        unhealthy = false;
    }

    /** Does the kubelet's work. */
    void sync() {
        if (isLive()) {
            if (!started) {
                started = true;
                agent = Optional.of(new SimAgent(world, this));
                application.start();
                setFrozen(false);
            }
            reportStatus();
        } else if (!terminating) {
            terminating = true;
            world.referee.planned.terminationBegins(this);
            application.terminate();
        } else if (application.hasTerminated()) {
            group.job.ifPresent(job -> reportStatus());
            kill(false);
            world.api.remove(path);
        }
    }

    void markNotReady() {
        reportedStatus = "";
        world.api.setCondition(path, "Ready", "False");
    }

    private void reportStatus() {
        String ended = hasStarted() ? "{'terminated':{'exitCode':1}}" : "{'waiting':{'reason':'PodInitializing'}}";
        String status = "{'phase':'" + (hasStarted() ? "Running" : "Pending") + "','podIP':'" + name
                + "','conditions':[{'type':'Ready','status':'" + (application.runs() ? "True" : "False")
                + "'}],'containerStatuses':[{'name':'app','restartCount':" + Math.max(0, application.starts() - 1)
                + (unhealthyDevice ? ",'allocatedResourcesStatus':[{'resources':[{'health':'Unhealthy'}]}]" : "")
                + ",'state':" + (application.runs() ? "{'running':{}}" : ended) + "}]}";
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

package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.fusebox.agent.supervisor.AsideMark;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Blame;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A pod with an application and an agent, as its kubelet runs it. {@link #name} is its UID and its address. */
public final class SimPod {
    private static final String ENDED =
            "{'phase':%s,'containerStatuses':[{'name':'app','state':{'terminated':{'exitCode':%d}}}]}";
    private static final String FAILED = ENDED.formatted("'Failed','reason':'Evicted'", 137);
    private static final String EXITED = ENDED.formatted("'Failed'", 1);
    private static final String KILLED_FOR_MEMORY =
            ENDED.formatted("'Failed'", 137).replace("137", "137,'reason':'OOMKilled'");
    private static final String NOT_ADMITTED = "{'phase':'Failed','reason':'UnexpectedAdmissionError'}";
    private static final String SUCCEEDED = ENDED.formatted("'Succeeded'", 0);

    /** The agent's parent brings it back within this time, which covers its longest back-off and the agent's start. */
    private static final int RESPAWN_SECONDS = 10;

    public final SimGroup group;
    public final SimNode node;
    public final String name;
    public String path;

    /** The kubelet starts no container before this time. */
    public double startsAt;

    /** Whether the agent's container crashes at each start, so that the application's never starts. */
    public boolean agentImageCrashes;

    /** Whether the agent's connections to the operator are blocked. */
    public boolean operatorBlocked;

    /** Whether this pod's probes over a new connection time out, as on a busy node. */
    public boolean probesTimeOut;

    /** Whether the kubelet reports the application's device as unhealthy. */
    public boolean unhealthyDevice;

    final PodManifest manifest;
    final int host;
    int agentStarts;

    /** Its side of each split that has taken it from the rest of the cluster. */
    final List<List<SimPod>> splits = new ArrayList<>();

    /** Whether a process has survived SIGKILL, so that the kubelet cannot end the pod. */
    boolean outlivesKill;

    /** Whether the operator has evicted or deleted the pod. */
    boolean removedByOperator;

    /** What the latest roster has said about the previous epoch. */
    Blame blame = Blame.getDefaultInstance();

    PersistedState state = PersistedState.NONE;

    private final World world;
    final AsideMark asideMark = new AsideMark(Optional.empty());
    private Optional<Path> files = Optional.empty();
    private Optional<SimAgent> agent = Optional.empty();
    private final Application application;

    /** Whether the kubelet has started the pod's containers, and not ended them all. */
    private boolean started;

    private boolean unhealthy;
    private boolean peersBlocked;
    private boolean agentPortBlocked;
    private boolean frozen;
    private boolean agentStopped;
    private boolean agentContainerRuns;
    private int agentContainerStarts;
    private boolean terminating;
    private String reportedStatus = "";

    /** The status with which the kubelet ends the pod by itself; empty if it does not. */
    private String lastStatus = "";

    /** The status with which the end of the container fails the pod. */
    private String exitStatus = EXITED;

    private boolean failed;

    SimPod(World world, PodManifest manifest, SimNode node) {
        this.world = world;
        this.manifest = manifest;
        this.group = manifest.group();
        this.node = node;
        this.host = world.hostOf(manifest.host());
        this.name = manifest.uid();
        this.path = manifest.path();
        this.application = group.job
                .<Application>map(job -> new SupervisedApplication(world, this, job))
                .or(() -> group.bare.map(job -> new BareApplication(world, this, job)))
                .or(() -> group.server.map(replica -> new ServerApplication(world, this, replica)))
                .orElseGet(() -> new PlainApplication(world, this));
        manifest.bindVolume(world.api, node);
        world.api.store(path, manifest.json(node.name));
    }

    /** Returns the pod's place in its {@link IndexedWorkload}. */
    public int index() {
        return manifest.index().orElseThrow();
    }

    /** Keeps the requests for this deleted Pod from reaching a successor of the same name, as its UID does. */
    void giveUpName() {
        path += "-" + name;
    }

    /** Returns whether the pod exists, has not failed, and its deletion has not begun. */
    public boolean isLive() {
        JsonNode metadata = world.api.model.stored(path).path("metadata");
        return !failed && !metadata.isMissingNode() && !metadata.has("deletionTimestamp");
    }

    /** Returns whether the kubelet has marked the pod as failed. */
    boolean hasFailed() {
        return failed;
    }

    /** Returns whether the pod has failed by the end of its container, and not by a disruption. */
    boolean hasExited() {
        return lastStatus.equals(exitStatus);
    }

    boolean hasExitedWith(int code) {
        return lastStatus.equals(ENDED.formatted("'Failed'", code));
    }

    /** Sets the code with which the container is about to exit. */
    void setExitCode(int code) {
        if (!terminating) {
            exitStatus = ENDED.formatted("'Failed'", code);
        }
    }

    int restarts() {
        return Math.max(0, application.starts() - 1);
    }

    /** Lets the kubelet end the pod without a deletion, as under disk pressure. */
    public void failByKubelet() {
        if (started && !terminating && isLive()) {
            endWith(FAILED);
        }
    }

    /** Lets the kubelet end the agent of a pod whose work is done. */
    void succeed() {
        endWith(SUCCEEDED);
    }

    private void endWith(String status) {
        lastStatus = status;
        terminating = true;
        application.terminate();
    }

    /** Returns whether the Pod is gone, or has failed and waits only for its finalizer. */
    boolean isReplaceable() {
        JsonNode pod = world.api.model.stored(path);
        return failed
                || pod.isMissingNode()
                || (pod.path("metadata").path("deletionGracePeriodSeconds").asLong(1) == 0
                        && pod.at("/status/phase").asText().equals("Failed"));
    }

    boolean isGone() {
        return !started && (failed || !world.api.has(path));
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

    boolean isFrozen() {
        return frozen;
    }

    boolean agentContainerRuns() {
        return agentContainerRuns;
    }

    boolean applicationRuns() {
        return application.runs();
    }

    boolean isReachable() {
        return agentRuns() && !peersBlocked && !agentPortBlocked && splits.isEmpty() && !node.isCutOff();
    }

    /** Returns whether a fault has hit the whole pod or its node, and not just its agent. */
    boolean isCutOffOrFrozen() {
        return frozen || peersBlocked || !splits.isEmpty() || !node.reachesApi();
    }

    /** Returns whether the pod lives, and nothing has happened to its agent or its network. */
    boolean isUntouched() {
        return isLive() && !terminating && isReachable();
    }

    boolean hasTerminated() {
        return application.hasTerminated();
    }

    /** Returns whether the programs of both pods can exchange data, if only on an island. */
    boolean reaches(SimPod other) {
        return splits.equals(other.splits) && hasNetwork() && other.hasNetwork();
    }

    private boolean hasNetwork() {
        return !peersBlocked && !node.dropsAllPackets();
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

    /** Kills the application's container as a whole, as cgroup v2 does when it runs out of memory. */
    public void killForMemory() {
        exitStatus = KILLED_FOR_MEMORY;
        crash();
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

    /**
     * Kills the agent alone, which is back after that time. For up to {@value #RESPAWN_SECONDS} s, its container runs
     * on, and its parent starts it, also while the pod's command saves. A longer time stands for the end of the
     * container, which the kubelet starts again unless the pod terminates.
     */
    public void killAgent(double seconds) {
        if (agent.isPresent()) {
            endAgent(true);
            agentContainerRuns = seconds <= RESPAWN_SECONDS;
            world.after(seconds, () -> {
                boolean parentRuns = agentContainerRuns && group.job.isPresent() && application.runs();
                if (started && agent.isEmpty() && (!terminating || parentRuns)) {
                    startAgent();
                    updateAgentFrozen();
                    setUnhealthy(unhealthy);
                }
            });
        }
    }

    private void startAgent() {
        agentStarts++;
        agentContainerStarts += agentContainerRuns ? 0 : 1;
        agentContainerRuns = true;
        agent = Optional.of(new SimAgent(world, new SimPodOfAgent(world, this)));
    }

    void endAgent(boolean hostStaysUp) {
        agent.ifPresent(running -> running.kill(hostStaysUp));
        world.hosts.stop(host, hostStaysUp);
        agent = Optional.empty();
        agentStopped = false;
        agentContainerRuns = false;
    }

    public void setPeersBlocked(boolean now) {
        peersBlocked = now;
        updateNetwork();
    }

    /** Cuts the agent off from the other agents, as a NetworkPolicy can. The application's traffic passes. */
    public void setAgentPortBlocked(boolean now) {
        if (agentPortBlocked != now) {
            agentPortBlocked = now;
            updateNetwork();
        }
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
        agent.ifPresent(running -> running.sendToOperator(message));
    }

    void updateNetwork() {
        world.hosts.setCutOff(host, peersBlocked || agentPortBlocked || node.dropsAllPackets());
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
        if (isLive() && terminating) {
            if (application.hasTerminated() && !outlivesKill && !reportedStatus.equals(lastStatus)) {
                kill(false);
                reportedStatus = lastStatus;
                failed = !lastStatus.equals(SUCCEEDED);
                world.api.mergeStatus(path, lastStatus);
            }
        } else if (isLive() && hasStarted() && !application.runs() && !group.restartsContainers()) {
            endWith(exitStatus);
        } else if (isLive()) {
            if (world.now() < startsAt) {
                return;
            }
            if (agentStarts == 0 && !started && !hasStarted() && node.defects.contains(NodeDefect.GPU_LOST)) {
                refuse();
                return;
            }
            if (!started && !agentImageCrashes) {
                started = true;
                if (group.hasAgents()) {
                    startAgent();
                }
                application.start();
                setFrozen(false);
            }
            reportStatus();
        } else if (!terminating) {
            terminating = true;
            world.referee.planned.terminationBegins(this);
            application.terminate();
        } else if (application.hasTerminated() && !outlivesKill) {
            group.job.ifPresent(job -> reportStatus());
            kill(false);
            if (group.workload.isPresent()) {
                // The last status and the deletion are two requests, so the operator sees the container's end.
                world.after(0.05, () -> world.api.remove(path));
            } else {
                world.api.remove(path);
            }
        }
    }

    private void refuse() {
        world.log("the kubelet of " + node + " does not admit " + this);
        exitStatus = NOT_ADMITTED;
        lastStatus = NOT_ADMITTED;
        terminating = true;
        failed = true;
        world.api.mergeStatus(path, NOT_ADMITTED.replace("}", ",'startTime':'" + world.wall() + "'}"));
        world.referee.replacements.ifPresent(referee -> referee.onRefusal(this));
    }

    void markNotReady() {
        reportedStatus = "";
        world.api.setCondition(path, "Ready", "False");
    }

    private void reportStatus() {
        String ended = hasStarted() ? "{'terminated':{'exitCode':1}}" : "{'waiting':{'reason':'PodInitializing'}}";
        String status = "{'phase':'" + (hasStarted() ? "Running" : "Pending") + "','podIP':'" + name
                + "','conditions':[{'type':'Ready','status':'" + (application.runs() ? "True" : "False")
                + "'}],'containerStatuses':[{'name':'app','restartCount':" + restarts()
                + (unhealthyDevice ? ",'allocatedResourcesStatus':[{'resources':[{'health':'Unhealthy'}]}]" : "")
                + ",'state':" + (application.runs() ? "{'running':{}}" : ended) + "}]"
                + (group.workload.isPresent()
                                && group.server.map(_ -> group.hasAgents()).orElse(true)
                        ? agentStatus()
                        : "")
                + "}";
        String probed =
                group.server.map(replica -> replica.probes(this).addTo(status)).orElse(status);
        if (!probed.equals(reportedStatus)) {
            reportedStatus = probed;
            world.api.mergeStatus(path, probed);
        }
    }

    private String agentStatus() {
        String state = agentContainerRuns
                ? "'started':true,'ready':true,'state':{'running':{}}"
                : "'state':{'waiting':{'reason':'CrashLoopBackOff'}},'lastState':{'terminated':{'exitCode':1}}";
        return ",'initContainerStatuses':[{'name':'fusebox-agent','restartCount':"
                + Math.max(0, agentContainerStarts - 1) + "," + state + "}]";
    }

    /** Returns the folder for the agent's record of restarts, or for a server's readiness rule. */
    Optional<Path> files() {
        if ((group.restartsInPlace || group.server.isPresent()) && files.isEmpty()) {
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

package dev.fusebox.world.cluster;

import dev.fusebox.agent.PodAgentInfo;
import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.agent.supervisor.AsideMark;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.PaceReport;
import java.nio.file.Path;
import java.util.Optional;

/** What a {@link SimAgent} gets from the pod in which it runs. */
public interface AgentPod {
    /** Returns the pod's number on the simulator's network. */
    int host();

    /** Returns the pod's UID, which is also its address. */
    default String uid() {
        return "m" + host();
    }

    PodAgentInfo.Pod names();

    /** Returns what an earlier agent of this pod has saved. */
    PersistedState state();

    void save(PersistedState state);

    /** Returns the agent's state folder. */
    Optional<Path> files();

    /** Returns the marks that an earlier agent of this pod has left. */
    default AsideMark asideMark() {
        return new AsideMark(files());
    }

    boolean restartsInPlace();

    /** Returns what answers the application checks of an agent with these timers. */
    CheckAttempt checks(SimProcess agent);

    /** Handles the agent's exit with the code that restarts all containers. */
    void onRestartExit();

    /** Handles the agent's exit after SIGTERM. */
    void onExit();

    /** Returns whether the network carries packets between the pod and that replica of the operator. */
    boolean hasPathTo(Replica replica);

    /** Sees each message of the agent to the operator. */
    void onSent(AgentMessage message);

    /** Sees each message of the operator to the agent. */
    default void onReceived(OperatorMessage message) {}

    /** Returns the report of its pace that the agent would add to a summary now. */
    default Optional<PaceReport> pace() {
        return Optional.empty();
    }

    default void onNotice(Notice notice) {}

    /** Returns whether probes over a new connection time out. */
    default boolean probesTimeOut() {
        return false;
    }

    /** Returns whether a supervisor accepts connections in that member's pod while its agent refuses them. */
    default boolean reachesSupervisorOf(MemberId member) {
        return false;
    }
}

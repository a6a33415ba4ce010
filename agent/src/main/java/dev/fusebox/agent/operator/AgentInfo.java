package dev.fusebox.agent.operator;

import dev.fusebox.agent.application.EpochSteps;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The current state of this agent, for reports to the operator. On the loop's thread. */
public interface AgentInfo {
    /** Returns the part of the Hello that identifies the agent, without groups and application state. */
    AgentHello self();

    List<GroupView> views();

    /** Returns the rosters of the groups that this agent is in. */
    List<Roster> rosters();

    /** Returns whether this agent's attempts to connect to the member are failing. */
    boolean cannotConnect(MemberId member);

    /** Returns burnt epochs, oldest first. */
    List<GroupEpoch> tombstones();

    /** Returns this member's own current evidence. */
    List<Evidence> ownStatements();

    ApplicationState application();

    IdleSummary idle();

    /** Returns the states of the pod's supervisors. */
    default SupervisorReports supervisors() {
        return SupervisorReports.getDefaultInstance();
    }

    /** Returns the application's first and last steps. */
    default EpochSteps steps() {
        return new EpochSteps();
    }

    /** See {@link dev.fusebox.agent.pace.PodPace#takeReport}. */
    default Optional<PaceReport> takePace() {
        return Optional.empty();
    }

    /** Returns this member's last answers as a witness. */
    default List<LastAnswer> lastAnswers() {
        return List.of();
    }

    /** Returns whether a command still runs although its epoch is over. */
    default boolean isEndingCommand() {
        return false;
    }

    /** Returns the progress of the epochs about which this agent informs the operator. */
    default Map<GroupEpoch, Progress> progress() {
        return Map.of();
    }

    /** Returns whether the pod is unready because its server waits for a member of the group. */
    default boolean holdsOut(String group) {
        return false;
    }

    /** Returns whether this member has promised in a roll call to be no witness of the epoch. */
    default boolean hasGivenUpWitness(GroupEpoch epoch) {
        return false;
    }

    /** See {@link dev.fusebox.core.member.Member#tookPart}. */
    default Optional<Boolean> tookPart(GroupEpoch epoch) {
        return Optional.empty();
    }
}

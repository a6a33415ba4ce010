package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.repair.MarkResult;
import dev.fusebox.operator.repair.MarkTask;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A fact for the {@link Hub}. A group's key is {@code namespace/name}; an agent is named by its pod's UID. */
public sealed interface HubInput {
    /** A term as leader begins or ends. Either way the hub forgets all groups and decisions. */
    record RoleChanged(boolean leader) implements HubInput {}

    /** The worker has ended the task of the last {@link HubEffect.RunTask}. */
    record TaskEnded(Task task, Result result) implements HubInput {}

    /** The task of a {@link HubEffect.RunMark} has ended. */
    record MarkEnded(MarkTask task, MarkResult result) implements HubInput {}

    /** A fact about a FailureGroup. */
    sealed interface OfGroup extends HubInput {}

    /** A group was read, with its stored status. A follower ignores it. */
    record GroupRead(GroupSpec spec, RestoredStatus stored, Optional<RepairHistory> history) implements OfGroup {}

    /** A group is invalid, or has an unknown value. It keeps its last valid spec, with all repairs disabled. */
    record GroupInvalid(String key) implements OfGroup {}

    /** The group with that UID was deleted. */
    record GroupDeleted(String key, String uid) implements OfGroup {}

    /** The workload of a created group was read, after one of its pods had begun to end. */
    record WorkloadRead(String key, String uid, WorkloadState state) implements OfGroup {}

    /** The workload of the created group with that UID was read. The hub may not know the group yet. */
    record GapsRead(String key, String uid, List<WorkloadGap> gaps) implements OfGroup {}

    /** The disruption budgets in that group's namespace; empty if the read has failed. The hub may not know the group yet. */
    record BudgetsRead(String key, String uid, Optional<List<DisruptionBudget>> budgets) implements OfGroup {}

    /**
     * What the workloads of a hand-written group want, if known. The hub may not know the group yet.
     *
     * @param wanted the replicas of StatefulSets and Deployments
     * @param size the pods that run together, also in other kinds of workload
     */
    record ReplicasRead(String key, String uid, OptionalInt wanted, OptionalInt size) implements OfGroup {}

    /** This epoch and fuse are stored on the API server. */
    record EpochStored(String key, String uid, EpochState life) implements OfGroup {}

    /** The stored status of that epoch has a hand-over. */
    record HandOverStored(String key, String uid, long epoch) implements OfGroup {}

    /** The API server holds the latest status that this leader has composed, and that has no {@code fence}. */
    record StoredWithoutFence(String key, String uid) implements OfGroup {}

    /** A fact from the watches of pods, nodes and node Leases. */
    sealed interface OfCluster extends HubInput {}

    /** A pod was added or changed. */
    record PodChanged(PodFact pod) implements OfCluster {}

    /** What their workload means for these pods, by UID. */
    record RulesRead(Map<String, RunRules> byPod) implements OfCluster {}

    /** A pod was deleted. */
    record PodDeleted(String uid) implements OfCluster {}

    /** A node was added or changed. */
    record NodeChanged(NodeFact node) implements OfCluster {}

    /** A node was deleted. */
    record NodeDeleted(String name) implements OfCluster {}

    /** A node's Lease was seen at {@code atNanos}. Its renewal time is compared for equality only. */
    record LeaseSeen(String node, String renewed, long durationNanos, long atNanos) implements OfCluster {}

    /** A node's Lease was deleted. */
    record LeaseDeleted(String node) implements OfCluster {}

    /** Whether the watch of node Leases was connected at {@code atNanos}. Comes once per second. */
    record LeaseWatch(boolean connected, long atNanos) implements OfCluster {}

    /** What is wrong with a node's clock; empty if nothing is. */
    record NodeClock(String node, Optional<String> diagnosis) implements OfCluster {}

    /** All rights that the watches lack now, each with the namespace whose groups need it; empty if all do. */
    record RightsMissing(Map<String, String> rights) implements OfCluster {}

    /** A fact about an agent's stream. */
    sealed interface OfAgent extends HubInput {}

    /** An agent has a new stream. */
    record AgentAttached(AgentHello hello) implements OfAgent {}

    /** An agent sent a message after its hello. */
    record AgentReported(String uid, AgentMessage message) implements OfAgent {}

    /** An agent's stream closed. */
    record AgentDetached(String uid) implements OfAgent {}

    /** An agent was refused because {@code limit} agents are attached. */
    record AgentOverLimit(String uid, int limit) implements OfAgent {}

    /** An agent was quarantined. */
    record AgentQuarantined(String uid) implements OfAgent {}
}

package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.epoch.Dismissals;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Index;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.GroupRemoved;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The registry of all FailureGroups, and the set of those that need an evaluation (dirty). Not thread-safe, except for
 * {@link #get} and {@link #all}.
 */
final class ManagedGroups {
    private static final int MAX_FLOORS = 10_000;
    /** In a larger group, input from agents waits for the next tick: n reports would cost n evaluations of n pods. */
    static final int SMALL_GROUP = 64;
    /** If more groups are changing at once, their timers are checked once per second instead of on every tick. */
    static final int FEW_GROUPS = 64;
    /**
     * If more groups are in trouble at once, as after a lost zone, the API server sets the pace. Input from agents then
     * waits for the next tick, and a group that does not change is evaluated as seldom as one at rest.
     */
    static final int CROWD = 256;

    /** By {@code namespace/name}, as agents name them. */
    private final Map<String, ManagedGroup> groups = new ConcurrentHashMap<>();

    private final Set<ManagedGroup> dirty = new LinkedHashSet<>();
    private final Set<ManagedGroup> dirtyAtTick = new LinkedHashSet<>();
    private final Index<ManagedGroup> byNamespace = new Index<>();
    private final Index<ManagedGroup> byPod = new Index<>();
    /** The last epochs of deleted groups. Agents remember these numbers as burnt, so they must not be reused. */
    private final Map<String, Long> floors = new LinkedHashMap<>();

    /** The keys of {@code floors} that were deleted in this term. Another leader may have seen the others recreated. */
    private final Set<String> deleted = new HashSet<>();

    /** The last deleted group of each pod that still exists. The pod's command may not have ended yet. */
    private final Map<String, String> deletedGroupByPod = new HashMap<>();

    /** By the UID of a group. They can arrive before the group does, and are read again only after a change. */
    private final Map<String, HubInput.ReplicasRead> wantedReplicas = new BoundedMap<>(MAX_FLOORS);

    private final DeletedJobs deletedJobs = new DeletedJobs();
    private final AgentStates agentStates;
    private final ClusterFacts facts;
    private boolean crowded;

    ManagedGroups(AgentStates agentStates, ClusterFacts facts) {
        this.agentStates = agentStates;
        this.facts = facts;
    }

    Optional<ManagedGroup> get(String key) {
        return Optional.ofNullable(groups.get(key));
    }

    /** Returns the group only if its UID matches too. */
    Optional<ManagedGroup> get(String key, String uid) {
        return get(key).filter(group -> group.spec().uid().equals(uid));
    }

    Collection<ManagedGroup> all() {
        return groups.values();
    }

    /** Adds or updates a group. Returns the dismissals for members of deleted groups whose place it takes. */
    List<AgentPush> put(GroupSpec spec, RestoredStatus stored, long nowNanos) {
        boolean isNew = get(spec.key(), spec.uid()).isEmpty();
        List<AgentPush> dismissals = new ArrayList<>(isNew ? remove(spec.key()) : List.of());
        ManagedGroup group = groups.computeIfAbsent(spec.key(), key -> {
            long floor = floors.getOrDefault(key, 0L);
            RestoredStatus from = deletedJobs
                    .inheritance(key)
                    .filter(_ -> stored.life().epoch() == 0)
                    .orElse(
                            floor > stored.life().epoch()
                                    ? RestoredStatus.of(new EpochState(floor, Fuse.NONE))
                                    : stored);
            return new ManagedGroup(spec, from, facts.podsIn(spec.namespace()), agentStates, nowNanos);
        });
        if (!group.controller().storedSpec().equals(spec)) {
            group.updateSpec(spec, facts.podsIn(spec.namespace()));
        }
        byNamespace.add(spec.namespace(), group);
        group.podUids().forEach(uid -> byPod.add(uid, group));
        dirty.add(group);
        if (isNew) {
            dismissals.addAll(takeOverPods(group));
        }
        return dismissals;
    }

    /**
     * Gives a new group the pods of deleted ones. When it has the same name, the pods that it selects keep their
     * commands. All other pods are dismissed, because no group could ever restart the commands of their old epoch.
     */
    private List<AgentPush> takeOverPods(ManagedGroup group) {
        String key = group.spec().key();
        Set<String> pods = group.podUids();
        List<AgentPush> dismissals = new ArrayList<>(deletedJobs.release(key));
        dismissals.removeIf(push -> pods.contains(push.uid()));
        if (deletedJobs.inheritance(key).isPresent()) {
            pods.forEach(uid -> deletedGroupByPod.remove(uid, key));
        }
        for (String other : deletedJobs.having(pods)) {
            dismissals.addAll(deletedJobs.release(other));
            retire(other, 0);
        }
        return dismissals;
    }

    /** Stores the replicas that a group's workloads want. */
    void replicasRead(HubInput.ReplicasRead read) {
        if (!read.equals(wantedReplicas.put(read.uid(), read))) {
            get(read.key(), read.uid()).ifPresent(dirty::add);
        }
    }

    /** Tells the group's controller what its workloads want, once that has been read. */
    void passOnReplicas(ManagedGroup group) {
        if (wantedReplicas.get(group.spec().uid()) instanceof HubInput.ReplicasRead read) {
            group.controller().wanted(read.wanted());
            group.controller().statedSize(read.size());
        }
    }

    /** Removes the group and returns the dismissals to send. A job gets none, so that its commands run on. */
    List<AgentPush> remove(String key) {
        ManagedGroup group = groups.remove(key);
        if (group == null) {
            return List.of();
        }
        wantedReplicas.remove(group.spec().uid());
        dirty.remove(group);
        dirtyAtTick.remove(group);
        byNamespace.remove(group.spec().namespace(), group);
        group.podUids().forEach(uid -> byPod.remove(uid, group));
        List<AgentPush> dismissals = group.controller().removed();
        dismissals.stream()
                .map(AgentPush::uid)
                .filter(uid -> facts.pod(uid).isPresent())
                .forEach(uid -> deletedGroupByPod.put(uid, key));
        List<PodFact> pods = group.pods(facts);
        if (!commandsOutlive(key, pods)) {
            retire(key, group.controller().epoch());
            return dismissals;
        }
        Set<String> uids = PodUids.uids(pods);
        deleted.remove(key);
        deletedJobs.add(group, uids, dismissals);
        return dismissals.stream().filter(push -> !uids.contains(push.uid())).toList();
    }

    /** When another group selects the pods too, their commands must end, so that they can start again in that one. */
    private boolean commandsOutlive(String key, List<PodFact> pods) {
        List<PodFact> supervised = pods.stream()
                .filter(pod ->
                        !pod.finished() && agentStates.supervisors(pod.uid()).supervise(pod, key))
                .toList();
        return !supervised.isEmpty()
                && supervised.stream()
                        .noneMatch(pod -> of(pod.uid()).stream()
                                .anyMatch(other -> other.spec().selects(pod)));
    }

    /** Forgets the reports about a group whose agents are dismissed, and keeps its last epoch from being used again. */
    private void retire(String key, long epoch) {
        floors.put(key, Math.max(Math.max(epoch, deletedJobs.forgetEpoch(key)), agentStates.forgetGroup(key)));
        deleted.add(key);
        if (floors.size() > MAX_FLOORS) {
            floors.remove(floors.keySet().iterator().next());
            deleted.retainAll(floors.keySet());
        }
    }

    /** Returns the dismissals for an agent that was detached when groups in its hello were deleted. */
    List<AgentPush> dismissals(AgentHello hello) {
        return hello.getGroupsList().stream()
                .map(report -> report.getGroupEpoch().getGroup())
                .distinct()
                .filter(key -> deleted.contains(key) && !groups.containsKey(key))
                .map(key -> AgentPush.dismissal(hello.getMember(), key, GroupRemoved.Reason.GROUP_DELETED))
                .toList();
    }

    /** Forgets all groups without dismissing their members, because another leader may take over. */
    void clear() {
        groups.clear();
        deleted.clear();
        deletedGroupByPod.clear();
        deletedJobs.clear();
        byNamespace.clear();
        byPod.clear();
        dirtyAtTick.clear();
        dirty.clear();
    }

    /** Returns the groups that track the pod. */
    Set<ManagedGroup> of(String podUid) {
        return byPod.get(podUid);
    }

    /** Returns the number of pods that any group tracks. */
    int podCount() {
        return byPod.size();
    }

    /**
     * Offers a new or changed pod to the groups of its namespace, and marks those that track it. Returns the messages
     * that cannot wait for a deferred evaluation.
     */
    List<AgentPush> podChanged(PodFact pod) {
        List<AgentPush> pushes = new ArrayList<>();
        for (ManagedGroup group : byNamespace.get(pod.namespace())) {
            if (group.concerns(pod)) {
                byPod.add(pod.uid(), group);
                group.wave().podChanged();
                Optional<List<AgentPush>> ahead =
                        isInWave(group) ? group.controller().aheadOfEvaluation(pod) : Optional.empty();
                ahead.ifPresent(pushes::addAll);
                deferOrMarkDirty(group, pod.uid(), ahead.isPresent());
            }
        }
        return pushes;
    }

    /** Marks the groups of a pod after a change of its command's rules. */
    void commandChanged(String uid) {
        of(uid).forEach(group -> deferOrMarkDirty(group, uid, true));
    }

    /**
     * Returns whether a deleted pod must be kept until an evaluation has seen its last state. Otherwise a pod that has
     * left would count as gone without a leave, and its command as one that may still run.
     */
    boolean mustKeep(PodFact pod) {
        List<ManagedGroup> behind = of(pod.uid()).stream()
                .filter(group -> group.wave().isDeferred(pod.uid()))
                .toList();
        if (!hasEnded(pod)) {
            dirty.addAll(behind);
        }
        return !behind.isEmpty();
    }

    /** Returns whether the pod's deletion is no news to its peers, nor to its own agent. */
    private boolean hasEnded(PodFact pod) {
        return !pod.live() && !agentStates.isAttached(pod.uid());
    }

    /** Removes a deleted pod from its groups, and marks them. Returns the messages that no group is left to send. */
    List<AgentPush> podGone(PodFact pod) {
        String uid = pod.uid();
        for (ManagedGroup group : List.copyOf(of(uid))) {
            group.podGone(uid);
            byPod.remove(uid, group);
            group.wave().podChanged();
            deferOrMarkDirty(group, uid, hasEnded(pod));
        }
        deletedJobs.podGone(uid);
        String deletedGroup = deletedGroupByPod.remove(uid);
        return deletedGroup == null
                ? List.of()
                : Dismissals.podGone(uid, deletedGroup, agentStates.epochOf(uid, deletedGroup));
    }

    private void deferOrMarkDirty(ManagedGroup group, String uid, boolean mayWait) {
        if (mayWait && isInWave(group)) {
            group.wave().defer(uid);
        } else {
            dirty.add(group);
        }
    }

    private static boolean isInWave(ManagedGroup group) {
        return group.size() > SMALL_GROUP && group.wave().isUnderWay();
    }

    /** Marks the groups that are due on this tick. */
    void tick(TickSchedule schedule, long nowNanos) {
        dirty.addAll(dirtyAtTick);
        dirtyAtTick.clear();
        long busy = all().stream().filter(group -> group.periodTicks() == 1).count();
        int shortest = busy > FEW_GROUPS ? TickSchedule.TICKS_PER_SECOND : 1;
        crowded = all().stream()
                        .filter(group -> group.periodTicks() < TickSchedule.TICKS)
                        .count()
                > CROWD;
        groups.forEach((key, group) -> {
            PodWave wave = group.wave();
            wave.tick();
            int period = crowded && group.standsStill(nowNanos) ? TickSchedule.TICKS : group.periodTicks();
            boolean due = wave.deferredPods() == 0
                    ? schedule.isTurnOf(key, Math.max(shortest, period))
                    : wave.isDue(group.size()) || group.controller().mayMoveOn(wave.deferredPods());
            if (due) {
                dirty.add(group);
            }
        });
    }

    /**
     * Marks the groups whose recovery table has ordered a replacement before that time. A pod that answers again may
     * cause no evaluation, so the planner would otherwise act on an order that is out of date.
     */
    void markOldOrders(long nowNanos) {
        all().stream().filter(group -> group.hasOrdersFromBefore(nowNanos)).forEach(this::markDirty);
    }

    /** Marks the groups of a pod after its agent has attached or detached, or its application's state has changed. */
    void agentStateChanged(String uid) {
        of(uid).forEach(group -> reported(group, uid, true));
    }

    /** Marks a group after input from that agent. During a wave, input that shows no failure waits with the pods. */
    void reported(ManagedGroup group, String uid, boolean mayWait) {
        if (mayWait && isInWave(group)) {
            group.wave().defer(uid);
        } else {
            reported(group);
        }
    }

    /** Marks the groups of a pod after input from its agent that must not wait for a wave. */
    void agentChanged(String podUid) {
        of(podUid).forEach(this::reported);
    }

    /** Marks a group after input from one of its agents. */
    void reported(ManagedGroup group) {
        (crowded || group.size() > SMALL_GROUP ? dirtyAtTick : dirty).add(group);
    }

    void markDirty(ManagedGroup group) {
        dirty.add(group);
    }

    /** Returns and clears the groups marked for evaluation. */
    List<ManagedGroup> drainDirty() {
        List<ManagedGroup> taken = List.copyOf(dirty);
        dirty.clear();
        taken.forEach(group -> group.wave().evaluated());
        return taken;
    }
}

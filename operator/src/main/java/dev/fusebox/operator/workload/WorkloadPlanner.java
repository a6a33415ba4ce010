package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.status.GroupEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a workload's group is created or updated, and what its author is told. It never removes a group. */
public final class WorkloadPlanner {
    private final Workload workload;
    private final Read<JsonNode> read;
    private final JsonNode object;
    private final Read<JsonNode> service;
    private final Owner owner;
    private final WorkloadAdapter adapter;
    private final Membership membership;
    private final RulePlanner rules;
    private final List<WorkloadPod> members;

    /**
     * Creates a planner for one decision.
     *
     * @param read the workload's object, if its kind is known
     * @param service the Service that {@link Workload#governingService} names
     */
    public WorkloadPlanner(Workload workload, NamespaceView view, Read<JsonNode> read, Read<JsonNode> service) {
        this.workload = workload;
        this.read = read;
        this.object = read.found().orElse(MissingNode.getInstance());
        this.service = service;
        this.owner = workload.owner(object.at("/metadata/uid").asText());
        this.adapter = workload.key().kind().adapter(object);
        this.membership = adapter.membership(workload);
        this.rules = new RulePlanner(workload, view, adapter, membership, object);
        this.members = view.selectedBy(membership.selector()).stream()
                .filter(pod -> !pod.ending())
                .sorted(Comparator.comparing(WorkloadPod::name))
                .toList();
    }

    /** Returns the object that gets the events: the workload, or the TrainJob that runs as this JobSet. */
    public Owner eventSubject() {
        return object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(parent -> parent.path("kind").asText().equals("TrainJob"))
                .map(parent -> new Owner(
                        parent.path("apiVersion").asText(),
                        "TrainJob",
                        parent.path("name").asText(),
                        parent.path("uid").asText()))
                .findFirst()
                .orElse(owner);
    }

    /** Returns what to do. {@code firstPodUid} can enter a new group's name, and must not change between attempts. */
    public WorkloadPlan plan(String firstPodUid) {
        if (read instanceof Read.Unknown<JsonNode> failed) {
            return warn(failed.why());
        }
        if (object.path("metadata").hasNonNull("deletionTimestamp")) {
            return WorkloadPlan.NOTHING;
        }
        if (workload.key().kind().isKnown() && !exists()) {
            return workload.groups().isEmpty() && workload.asksForGroup()
                    ? warn("Its size is unknown, because the API server has no such " + owner.kind() + " in "
                            + owner.apiVersion() + ". If the pods are meant to stay, write a FailureGroup for them.")
                    : WorkloadPlan.NOTHING;
        }
        if (workload.groups().isEmpty()) {
            return create(firstPodUid);
        }
        return workload.groups().stream()
                .filter(this::isOwn)
                .findFirst()
                .map(this::update)
                .orElseGet(this::leaveToOtherGroup);
    }

    /** Returns the rules for the wrapped commands, by pod UID. A pod that is left out keeps its earlier rules. */
    public Map<String, RunRules> rules(long seenNanos, Optional<GroupEvent> problem) {
        Optional<String> why = problem.map(GroupEvent::message);
        boolean known = !workload.key().kind().isKnown() || exists();
        if (known
                && (workload.profile().found().isPresent()
                        || workload.groups().stream().anyMatch(this::isOwn))) {
            return rules.rules(seenNanos, why);
        }
        RunRules waits = RunRules.NONE.with(why.map(text -> new RunRules.NoGroup(text, Optional.empty())));
        return workload.pods().stream()
                .filter(pod -> pod.wrapped().isPresent() && workload.groups().isEmpty())
                .collect(Collectors.toMap(WorkloadPod::uid, pod -> waits));
    }

    /** Returns the rules for the wrapped commands of a workload whose group is written by hand, by pod UID. */
    public Map<String, RunRules> rulesInHandWrittenGroup() {
        return exists() ? rules.rulesInHandWrittenGroup() : Map.of();
    }

    /** Returns what keeps the group from replacing pods. Unlike a plan's problem, this holds up no command. */
    public List<GroupEvent> replacementWarnings(WorkloadPlan plan) {
        boolean hasGroup =
                plan.write().isPresent() || workload.groups().stream().anyMatch(this::isOwn);
        return workload.profile()
                .found()
                .filter(profile -> hasGroup && (!workload.key().kind().isKnown() || exists()))
                .map(new ReplacementWarnings(workload, members, adapter)::under)
                .orElse(List.of());
    }

    /** Returns the workload's own group, with the settings that defeat its protection. Empty if they are not known. */
    public Map<ExistingGroup, List<WorkloadGap>> gaps() {
        return workload.groups().stream()
                .filter(group -> isOwn(group) && (!workload.key().kind().isKnown() || exists()))
                .collect(Collectors.toMap(group -> group, this::gapsOf));
    }

    private List<WorkloadGap> gapsOf(ExistingGroup group) {
        Optional<WorkloadGap> readiness = readinessObstacle(group.hasReadiness())
                .filter(why -> !workload.onlyInheritsReadiness())
                .map(why -> new WorkloadGap(
                        WorkloadGap.Kind.READINESS_NOT_APPLIED,
                        WorkloadEvents.readinessNotApplied(why).message()));
        return Stream.concat(new ReplacementWarnings(workload, members, adapter).gaps(), readiness.stream())
                .toList();
    }

    private boolean waits(WorkloadPod pod) {
        return pod.wrapped().isPresent() ? rules.mayShareRank(pod) : pod.supervised();
    }

    /** Returns whether an event can already say if the pod's command waits or steps aside. */
    private boolean isDecided(WorkloadPod pod) {
        return !pod.awaitsReport() || !rules.mayShareRank(pod);
    }

    private boolean exists() {
        return read.found().isPresent() && object.at("/metadata/uid").asText().equals(owner.uid());
    }

    /** The UID is not compared: a workload that is created again takes over the group that already selects its pods. */
    private boolean isOwn(ExistingGroup group) {
        return group.isCreated()
                && group.selector().equals(membership.selector())
                && (group.kind() == WorkloadKind.GROUP_BY
                        || group.owner().name().equals(owner.name()));
    }

    private WorkloadPlan leaveToOtherGroup() {
        if (workload.profile() instanceof Read.Unknown<Profile> failed) {
            return warn(failed.why());
        }
        // Orphaned pods are of no known kind, and keep their group.
        return workload.asksForGroup() && workload.key().kind() != WorkloadKind.OTHER
                ? WorkloadPlan.warn(WorkloadEvents.notCreated(
                        "The FailureGroup " + workload.groups().getFirst().name()
                                + " already selects pods of this workload. Change their labels, or delete that group."))
                : WorkloadPlan.NOTHING;
    }

    private WorkloadPlan create(String firstPodUid) {
        if (membership.obstacle().isPresent() && !expectsGroup()) {
            return WorkloadPlan.NOTHING;
        }
        if (membership.obstacle().isPresent()
                && membership.kind() != Membership.Obstacle.UNKNOWN_SIZE
                && workload.profile().found().isPresent()
                && workload.first().wrapped().isPresent()) {
            String why = membership.obstacle().get();
            return workload.pods().stream()
                    .filter(pod -> pod.wrapped().isPresent() && isDecided(pod))
                    .findFirst()
                    .map(pod -> waits(pod)
                            ? warn(why + RulePlanner.NEED_RANKS)
                            : WorkloadPlan.warn(WorkloadEvents.steppedAside(why)))
                    .orElse(WorkloadPlan.NOTHING);
        }
        Optional<String> obstacle = unknownSettings().or(this::foreignPod).or(this::missingAgent);
        if (obstacle.isPresent()) {
            return warn(obstacle.get());
        }
        if (members.isEmpty()) {
            return new WorkloadPlan(Optional.empty(), leftOut());
        }
        DesiredGroup group = desired(false);
        String name = group.name(firstPodUid);
        return new WorkloadPlan(
                Optional.of(new WorkloadPlan.Create(name, membership.size(), group.document(name))),
                leftOut().or(() -> readinessWarning(false)));
    }

    private WorkloadPlan update(ExistingGroup group) {
        Optional<GroupEvent> problem = unknownSettings()
                .map(why -> WorkloadEvents.notUpdated(group.name(), why))
                .or(() -> workload.groups().stream()
                        .filter(other ->
                                !other.equals(group) && members.stream().anyMatch(other.selector()::selects))
                        .findFirst()
                        .map(other -> WorkloadEvents.overlap(group, other)))
                .or(this::leftOut)
                .or(() -> readinessWarning(group.hasReadiness()));
        return new WorkloadPlan(
                desired(group.hasReadiness()).patch(group).map(patch -> new WorkloadPlan.Update(group.name(), patch)),
                problem);
    }

    private DesiredGroup desired(boolean hasReadiness) {
        boolean readiness = workload.wantsReadiness()
                && (hasReadiness || !workload.onlyInheritsReadiness())
                && membership.obstacle().isEmpty()
                && readinessObstacle(hasReadiness).isEmpty();
        return new DesiredGroup(workload, owner, membership, readiness);
    }

    private Optional<GroupEvent> readinessWarning(boolean hasReadiness) {
        if (workload.onlyInheritsReadiness()) {
            return Optional.of(
                    hasReadiness ? WorkloadEvents.readinessInherited() : WorkloadEvents.readinessNotInherited());
        }
        return readinessObstacle(hasReadiness).map(WorkloadEvents::readinessNotApplied);
    }

    /** A Service that cannot be read leaves the earlier decision in place. */
    private Optional<String> readinessObstacle(boolean hasReadiness) {
        return ReadinessDeadlocks.find(workload.key().kind(), object, service.found(), members)
                .or(() -> service instanceof Read.Unknown<JsonNode> failed && !hasReadiness
                        ? Optional.of(failed.why())
                        : Optional.empty())
                .filter(why -> workload.wantsReadiness());
    }

    /** A namespace's label passes over single pods, work queues and unknown controllers without a warning. */
    private boolean expectsGroup() {
        return workload.asksForGroup()
                || membership.size() > 1
                || (workload.key().kind() == WorkloadKind.GROUP_BY && membership.size() == 0);
    }

    private Optional<String> unknownSettings() {
        return workload.profile() instanceof Read.Unknown<Profile> failed
                ? Optional.of(failed.why())
                : membership.obstacle();
    }

    private Optional<String> foreignPod() {
        Set<String> own = workload.pods().stream().map(WorkloadPod::name).collect(Collectors.toSet());
        return members.stream()
                .filter(pod -> !own.contains(pod.name()))
                .findFirst()
                .map(pod -> "Its selector also matches the pod " + pod.name() + " of another workload. Give the"
                        + " workloads different labels, or write a FailureGroup.");
    }

    /** A job that is older than its namespace's label would get a group that never forms, and its alerts. */
    private Optional<String> missingAgent() {
        return members.stream()
                .filter(pod -> !pod.injected())
                .findFirst()
                .filter(pod -> !workload.asksForGroup())
                .map(pod -> "The pod " + pod.name() + " has no agent. The group is created once all pods have one, for"
                        + " example after a restart of the workload.");
    }

    private Optional<GroupEvent> leftOut() {
        return workload.pods().stream()
                .filter(pod -> pod.asksForGroup() && !membership.selector().selects(pod) && isDecided(pod))
                .findFirst()
                .map(pod -> WorkloadEvents.leftOut(pod, waits(pod)));
    }

    private WorkloadPlan warn(String why) {
        return WorkloadPlan.warn(workload.groups().stream()
                .filter(ExistingGroup::isCreated)
                .findFirst()
                .map(group -> WorkloadEvents.notUpdated(group.name(), why))
                .orElseGet(() -> WorkloadEvents.notCreated(why)));
    }
}

package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.RunRules.NoGroup;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a workload into the {@link RunRules} of its wrapped commands, or of a replica without any. Pure. */
record RulePlanner(
        Workload workload, NamespaceView view, WorkloadAdapter adapter, Membership membership, JsonNode object) {
    static final String NEED_RANKS =
            " The commands keep waiting, because they get their ranks from Fusebox. If they need none, set fusebox.dev/run to plain.";

    /** The time in which a hand-written group may still arrive. An unknown kind is more likely to get one. */
    private static final long KNOWN_KIND_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long UNKNOWN_KIND_NANOS = TimeUnit.MINUTES.toNanos(1);

    /**
     * Returns the rules by pod UID.
     *
     * @param seenNanos when the operator first saw the workload
     * @param problem why a member has no group yet
     */
    Map<String, RunRules> rules(long seenNanos, Optional<String> problem) {
        long asideNanos =
                seenNanos + (workload.key().kind() == WorkloadKind.OTHER ? UNKNOWN_KIND_NANOS : KNOWN_KIND_NANOS);
        Optional<IndexFailures> ofLacking = failuresOfLackingPod();
        boolean recreated = workload.isRecreatedWithoutWrapper(adapter);
        Map<Object, RunRules> alike = new HashMap<>();
        Map<String, RunRules> byPod = new HashMap<>();
        for (WorkloadPod pod : workload.pods()) {
            if (!view.groupsOf(pod).stream().allMatch(ExistingGroup::isCreated)) {
                continue;
            }
            if (recreated) {
                byPod.put(pod.uid(), RunRules.ofRecreatedPod(placement(adapter.roleSpec(workload.roleOf(pod)))));
            }
            pod.wrapped()
                    .ifPresent(command -> byPod.put(
                            pod.uid(),
                            alike.computeIfAbsent(
                                    List.of(workload.roleOf(pod), command, view.groupsOf(pod), pod.earlier()),
                                    same -> ofPod(pod, command.container(), ofLacking)
                                            .with(noGroup(pod, asideNanos)
                                                    .or(() ->
                                                            problem.map(why -> new NoGroup(why, Optional.empty())))))));
        }
        return byPod;
    }

    /**
     * Returns the rules by pod UID for pods that a hand-written group selects. They follow their workload only if it
     * allows no retry, and their options set no limit of their own.
     */
    Map<String, RunRules> rulesInHandWrittenGroup() {
        Map<Object, RunRules> alike = new HashMap<>();
        Map<String, RunRules> byPod = new HashMap<>();
        for (WorkloadPod pod : workload.pods()) {
            pod.wrapped().ifPresent(command -> {
                RunRules rules = alike.computeIfAbsent(
                        List.of(workload.roleOf(pod), command, pod.earlier()),
                        same -> ofPod(pod, command.container(), Optional.empty()));
                boolean follows = rules.forbidsRetry()
                        && command.defaultRestarts()
                        && membership.obstacle().isEmpty();
                byPod.put(pod.uid(), follows ? rules : RunRules.NONE);
            });
        }
        return byPod;
    }

    /** Returns the longest history among the pods that have no successor yet; empty if no pod is lacking. */
    private Optional<IndexFailures> failuresOfLackingPod() {
        Set<Owner> controllers =
                workload.pods().stream().map(WorkloadPod::controller).collect(Collectors.toSet());
        List<WorkloadPod> selected = view.selectedBy(membership.selector());
        if (selected.stream().filter(pod -> !pod.ending()).count() >= membership.size()) {
            return Optional.empty();
        }
        return Optional.of(selected.stream()
                .filter(pod -> pod.ending() && controllers.contains(pod.controller()))
                .map(WorkloadPod::earlier)
                .max(Comparator.comparingInt(IndexFailures::all))
                .orElse(IndexFailures.NONE));
    }

    private RunRules ofPod(WorkloadPod pod, String container, Optional<IndexFailures> ofLacking) {
        String role = workload.roleOf(pod);
        long delaySeconds = adapter.delaySeconds(role, container, ofLacking.orElse(pod.earlier()));
        long spent = (long) adapter.spentRetries() + pod.earlier().counted();
        Set<Integer> fatal = IntStream.rangeClosed(1, 255)
                .filter(code -> adapter.isFatal(role, container, code))
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
        return new RunRules(
                Optional.empty(),
                membership.size(),
                adapter.state(),
                adapter.isWatchedOnly(),
                !adapter.isWatchedOnly() && !adapter.allowsRetry(role, container),
                adapter.holdsUpPeers(role, workload),
                adapter.endsAlone(role),
                adapter.failsAlone(role),
                fatal,
                adapter.recreatesAllPods(role),
                new NewPodRules(
                        adapter.replacementLimits(role, container)
                                .mapToLong(limit -> limit.survived() - adapter.spentRetries())
                                .min()
                                .orElse(Long.MAX_VALUE),
                        adapter.failuresSurvived(role, container).stream()
                                .map(survived -> Math.max(0, survived - spent))
                                .findFirst()
                                .orElse(Long.MAX_VALUE),
                        adapter.hasSpareRestart(role),
                        placement(adapter.roleSpec(role)),
                        delaySeconds,
                        delaySeconds > 0 && adapter.sharesDelay(role)),
                began());
    }

    /**
     * Returns when the workload was created, or last resumed, because a job that has waited in a queue had no pods
     * until then. A LeaderWorkerSet's age says nothing about a replica, which may have just been added.
     */
    private Optional<Instant> began() {
        Stream<JsonNode> resumed = object.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals("Suspended"))
                .map(condition -> condition.path("lastTransitionTime"));
        return Stream.concat(Stream.of(object.at("/metadata/creationTimestamp")), resumed)
                .filter(_ -> workload.key().kind() != WorkloadKind.LEADER_WORKER_SET)
                .flatMap(time -> instant(time.asText()).stream())
                .max(Comparator.naturalOrder());
    }

    private static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException absent) {
            return Optional.empty();
        }
    }

    private static NewPodRules.Placement placement(JsonNode roleSpec) {
        if (roleSpec.findParents("containers").stream().anyMatch(ReplacementWarnings::isPinned)) {
            return NewPodRules.Placement.PINNED;
        }
        return roleSpec.findPath("volumeClaimTemplates").isEmpty()
                ? NewPodRules.Placement.FREE
                : NewPodRules.Placement.OWN_VOLUME;
    }

    private Optional<NoGroup> noGroup(WorkloadPod pod, long asideNanos) {
        boolean outside = !membership.selector().selects(pod)
                || (view.groupsOf(pod).isEmpty() && workload.groups().stream().anyMatch(group -> !group.isCreated()));
        return membership
                .obstacle()
                .or(() -> Optional.of("This pod's role is outside the workload's group.")
                        .filter(why -> outside))
                .filter(why -> membership.kind() != Membership.Obstacle.UNKNOWN_SIZE)
                .map(why -> mayShareRank(pod)
                        ? new NoGroup(pod.awaitsReport() ? why : why + NEED_RANKS, Optional.empty())
                        : new NoGroup(why, Optional.of(asideNanos)));
    }

    /**
     * Returns whether the pod is one of several that would each take themselves for the only rank. A pod counts as such
     * until its supervisor has reported otherwise.
     */
    boolean mayShareRank(WorkloadPod pod) {
        if (membership.kind() == Membership.Obstacle.NOT_TOGETHER || adapter.isWatchedOnly() || !pod.mayNeedRank()) {
            return false;
        }
        Stream<WorkloadPod> peers = pod.isBare()
                ? view.pods().stream()
                        .filter(other -> other.isBare() && view.groupsOf(other).isEmpty())
                : workload.pods().stream()
                        .filter(other -> membership.obstacle().isPresent()
                                || workload.roleOf(other).equals(workload.roleOf(pod)));
        return peers.filter(WorkloadPod::mayNeedRank).count() > 1;
    }
}
